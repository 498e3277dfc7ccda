"""Checks and measures the NVIDIA GPUs of a pod. Other pools import only the check for a dead CUDA context."""
