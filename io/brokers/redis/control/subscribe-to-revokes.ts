// Subscribes the operator to Celery's remote control on Redis, so that it receives the revokes that clients broadcast
// to workers.
import { isRevoke, type ControlRequest } from '#core/celery/control/control-message.ts';
import { revokeListenerNodename } from './revoke-listener-nodename.ts';
import type { RedisControl } from './redis-control.ts';

/** Calls `onRevoke` with each revoke that is sent to all workers. Rejects if the account may not subscribe. */
export function subscribeToRedisRevokes(
  control: RedisControl,
  onRevoke: (request: ControlRequest) => void,
): Promise<void> {
  return control.listen(revokeListenerNodename, (request) => {
    if (isRevoke(request)) onRevoke(request);
    // Reply only to the operator's own commands. Other clients must not see a worker here.
    return request.reply?.routingKey.startsWith('arpeggio-') === true ? {} : undefined;
  });
}
