"""What only a worker needs whose broker is RabbitMQ."""
