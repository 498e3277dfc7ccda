"""Follows the pod's servers: the sidecars that its tasks cannot run without. Only pools with one import this."""
