"""Locks, which share their stored format with the leases of the .NET client."""
