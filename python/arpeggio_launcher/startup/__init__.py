"""Checks the image and the servers, and prepares the worker's processes when a pod starts."""
