// The interface for sending Celery's remote control commands, such as `active` or `registered`, to all workers of a
// broker and collecting their replies. It is implemented for Redis and for RabbitMQ.
import type { ControlReply, ControlRequest } from '#core/celery/control/control-message.ts';

/** The replies to each command, in the order of the commands. `recipients` is the number of workers that received them. */
export interface WorkerReplies {
  readonly recipients: number;
  readonly replies: readonly (readonly ControlReply[])[];
}

export type WorkerCommand = Pick<ControlRequest, 'method' | 'arguments'>;

/** Queries all workers of a broker. */
export interface WorkerInspector {
  /**
   * Waits until each worker that received the commands has replied to all, or for two seconds. Throws
   * `BrokerUnavailable`.
   */
  inspect(commands: readonly WorkerCommand[]): Promise<WorkerReplies>;
}
