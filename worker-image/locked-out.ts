// Detects that Redis keeps rejecting the worker's credentials, so that a draining worker can exit instead of retrying
// forever.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { isCredentialError } from '#io/credential-rotation.ts';

/**
 * Calls `onLockedOut` when a client has been rejected for `limits.lockedOutMs`. The kubelet no longer updates the Secret of
 * a terminating pod, so a worker that drains may never learn a new password.
 */
export function whenLockedOut(client: Redis, onLockedOut: (error: string) => void): void {
  let sinceMs: number | undefined;
  client.on('ready', () => {
    sinceMs = undefined;
  });
  client.on('error', (error: Error) => {
    if (!isCredentialError(error)) return;
    sinceMs ??= performance.now();
    if (performance.now() - sinceMs >= limits.lockedOutMs) onLockedOut(error.message);
  });
}
