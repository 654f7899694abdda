"""The calls of a client, written once for both styles."""
