"""The parts of the launcher that only a worker with Redis as its broker needs. Start reading at `intake.py`."""
