"""The record of the attempts that this worker has, in the format of `core/attempts/attempt-event.ts`."""
