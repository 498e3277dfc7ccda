"""Reports the start and end of each task attempt to the operator (`core/tasks/attempts/attempt-event.ts`)."""
