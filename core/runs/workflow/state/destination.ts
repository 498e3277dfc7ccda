/**
 * The queue to which the engine publishes a task message, independent of the kind of broker. `io` translates it: into a
 * list on Redis, and into an exchange on RabbitMQ.
 */
export interface Destination {
  /** The connection whose broker has the queue. */
  readonly broker: string;
  /** The queue's name in the broker. */
  readonly queue: string;
  /** 0 to 9, 9 the most urgent, and on RabbitMQ up to 255; undefined for a message without a priority. */
  readonly priority?: number | undefined;
  /** Whether Celery's own workers may take the message. Where they poll depends on their application's settings. */
  readonly isForCelery: boolean;
}
