"""The two implementations of `Runtime`: threads with urllib3, and tasks with aiohttp."""
