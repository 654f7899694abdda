"""The two implementations of `Runtime`: threads with blocking sockets, and tasks with aiohttp."""
