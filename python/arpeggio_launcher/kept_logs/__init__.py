"""Keeps the end of what attempts log and print, in the format of `core/logs/stored-log.ts`."""
