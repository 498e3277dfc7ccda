import { isRevoke, type ControlRequest } from '#core/celery/control-message.ts';
import { canvasListener } from './canvas-listener.ts';
import type { RedisControl } from './redis-control.ts';

/** Calls `heard` with each revoke that is sent to all workers. Rejects if the account may not listen. */
export function hearRevokesBy(control: RedisControl, heard: (request: ControlRequest) => void): Promise<void> {
  return control.listen(canvasListener, (request) => {
    if (isRevoke(request)) heard(request);
    // Only the operator's own questions are answered. For everybody else there is no worker here.
    return request.reply?.routingKey.startsWith('arpeggio-') === true ? {} : undefined;
  });
}
