"""Frees what a failed task has allocated, and splits a batch that does not fit into its GPU."""
