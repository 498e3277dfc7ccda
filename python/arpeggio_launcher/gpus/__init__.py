"""Checks and measures the NVIDIA GPUs of a pod. Only pools with such an accelerator import this package."""
