import { setTimeout as rest } from 'node:timers/promises';
import { parseTag } from '#io/brokers/delivery-tag.ts';
import { InFlightRecorder } from '#io/brokers/rabbitmq/in-flight/in-flight-recorder.ts';
import { QueuesFeed } from '#io/brokers/rabbitmq/queues-feed.ts';

/**
 * The worker with a defect: it acknowledges messages before it has recorded them. The first process of each pod dies in
 * between, so that the defect shows on any machine.
 */

/** RabbitMQ must have heard of the acknowledgement. */
const HEARD_WITHIN_MS = 5_000;

const take = Reflect.get<QueuesFeed, 'take'>(QueuesFeed.prototype, 'take');
const record = Reflect.get<InFlightRecorder, 'record'>(InFlightRecorder.prototype, 'record');

QueuesFeed.prototype.take = async function (this: QueuesFeed, ...given) {
  const deliveries = await take.apply(this, given);
  this.release(deliveries, 'Done');
  return deliveries;
};

InFlightRecorder.prototype.record = async function (this: InFlightRecorder, messages) {
  if (messages.some(({ tag }) => parseTag(tag)?.n === 1)) {
    await rest(HEARD_WITHIN_MS);
    process.kill(process.pid, 'SIGKILL');
  }
  return record.call(this, messages);
};

await import('../../../worker-image/main.ts');
