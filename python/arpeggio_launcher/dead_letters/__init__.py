"""Stores messages that cannot run, and those of failed tasks, as dead letters in Redis."""
