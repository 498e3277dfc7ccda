// Subscribes the operator to Celery's event `worker-offline` on Redis. A worker sends it when it starts to shut down.
// It still finishes its running tasks, but replies to no more requests. A worker that is killed sends nothing.
import type { Redis } from 'ioredis';
import { drainingNodenameOf } from '#core/celery/control/control-message.ts';
import { BrokerKeys } from '../../broker-keys.ts';

export interface RedisShutdownNoticesOptions {
  /** Opens a client that is used only for a subscription. */
  readonly openSubscriber: () => Redis;
  readonly db: number;
  /** The connection's `keyPrefix`, `''` for none. */
  readonly prefix: string;
  /** Called with the nodename of a worker that shuts down. */
  readonly left: (nodename: string) => void;
  /**
   * Called when the subscription starts, and again after each interruption, because earlier notices may have been
   * missed.
   */
  readonly missed: () => void;
  /** Called once if the account may not subscribe. */
  readonly refused: (message: string) => void;
}

/** Subscribes to the shutdown notices, and returns a function that unsubscribes. */
export function subscribeToShutdownNotices({
  openSubscriber,
  db,
  prefix,
  left,
  missed,
  refused,
}: RedisShutdownNoticesOptions): () => void {
  const subscriber = openSubscriber();
  const channel = new BrokerKeys(prefix).channel(db, 'celeryev/worker.offline');
  subscriber.on('message', (_channel: string, text: string) => {
    const nodename = drainingNodenameOf(text);
    if (nodename !== undefined) left(nodename);
  });
  let isRefused = false;
  const subscribe = (): void => {
    subscriber.subscribe(channel).then(missed, (error: unknown) => {
      // If the connection broke, the next `ready` subscribes again.
      if (isRefused || !(error instanceof Error) || error.name !== 'ReplyError') return;
      isRefused = true;
      refused(
        `the operator's Redis account is not permitted to subscribe to the workers' shutdown events: it needs ` +
          `the ACL rule &${channel}`,
      );
    });
  };
  subscriber.on('ready', subscribe);
  if (subscriber.status === 'ready') subscribe();
  return () => subscriber.disconnect();
}
