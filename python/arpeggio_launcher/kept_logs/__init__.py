"""Stores the tail of each attempt's output in Redis, so that it outlives the pod (`core/tasks/logs/stored-log.ts`)."""
