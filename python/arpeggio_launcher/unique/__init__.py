"""Deduplication (`unique` of a TaskQueue): the primary call runs, and the duplicates merged into it get its outcome."""
