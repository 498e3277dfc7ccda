"""Stores the tail of each task attempt's output in Redis, so that it outlives the pod (`core/logs/stored-log.ts`)."""
