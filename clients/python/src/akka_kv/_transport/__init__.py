"""Which node gets a request, when, and how often. These rules do all their I/O through a `Runtime`."""
