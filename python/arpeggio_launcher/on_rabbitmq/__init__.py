"""The parts of the launcher that only a worker on RabbitMQ needs. Start reading at `intake.py`."""
