"""Reports to the operator that a worker is alive, reads its instructions, and restarts a worker that hangs."""
