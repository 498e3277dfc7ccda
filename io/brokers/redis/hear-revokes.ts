import { revokedIds } from '#core/celery/control-message.ts';
import { canvasListener } from './canvas-listener.ts';
import type { RedisControl } from './redis-control.ts';

/** Calls `revoked` with the ids of each `revoke` that is sent to the workers. Rejects if the account may not listen. */
export function hearRevokesBy(control: RedisControl, revoked: (ids: readonly string[]) => void): Promise<void> {
  return control.listen(canvasListener, (request) => {
    if (request.method === 'revoke' || request.method === 'terminate') revoked(revokedIds(request));
    // Only the operator's own questions are answered. For everybody else there is no worker here.
    return request.reply?.routingKey.startsWith('arpeggio-') === true ? {} : undefined;
  });
}
