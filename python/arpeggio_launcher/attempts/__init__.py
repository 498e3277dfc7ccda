"""Reports the start and end of each task attempt to the operator, in the format of `core/attempts/attempt-event.ts`."""
