// The message for a RabbitMQ queue that cannot be used while the rest of its cluster works. The TaskQueue, the runs
// that send to it and the data API all show it.
import { conditionOf, type ObservedQueue } from '../why.ts';

/** `NodeAway`: the node that has the queue is down or does not respond. `NoMajority`: most of its replicas are down. */
export type QueueOutage = 'NodeAway' | 'NoMajority';

export function queueOutageText(queue: string, outage: QueueOutage): string {
  const cause =
    outage === 'NoMajority'
      ? 'it has no majority, because too many of its RabbitMQ nodes are down: start them again'
      : 'its RabbitMQ node is down or does not respond: start that node again. In a cluster, queueType: quorum ' +
        'creates queues that survive the loss of a node';
  return `queue ${queue} is unavailable: ${cause}`;
}

/** The message of a TaskQueue whose status says that it is unavailable. */
export function reportedOutageOf(queue: ObservedQueue): string | undefined {
  const ready = conditionOf(queue, 'Ready');
  return ready?.reason === 'QueueUnavailable' ? ready.message : undefined;
}
