// Patches the status subresource of Kubernetes objects for controllers. It skips writes that would change nothing, and
// rate-limits the writes to each object.
import { isSameJson } from '#core/base/same-json.ts';
import type { Timers } from '#core/base/timers.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Resource } from '#io/kube/resource.ts';
import type { Reflector } from '#io/kube/reflector.ts';
import { patchStatus } from '#io/kube/patch-status.ts';
import { processTimers } from '#io/process-timers.ts';
import type { Requeue } from './controller.ts';

/**
 * Minimum interval between writes that change conditions, unless `quietMs` is shorter. Without it, two operators that
 * lead at once and see different things would overwrite each other as fast as they can.
 */
const conditionWriteIntervalMs = 200;

/** An object with a status. */
type WithStatus = KubeObject & { readonly status?: object };

export interface StatusWriterOptions<T extends WithStatus> {
  readonly client: KubeClient;
  readonly resource: Resource;
  readonly reflector: Pick<Reflector<T>, 'adopt'>;
  /** Minimum interval between two writes if only numbers changed. A changed condition waits less. */
  readonly quietMs: number;
  /** Default: the timers of the process. */
  readonly timers?: Timers | undefined;
}

/**
 * Takes a complete status and writes only the fields that differ from the stored one. Fields of the old status that the
 * new one lacks are removed.
 */
export class StatusWriter<T extends WithStatus> {
  readonly #options: StatusWriterOptions<T>;
  readonly #writtenAtMs = new Map<string, number>();

  constructor(options: StatusWriterOptions<T>) {
    this.#options = options;
  }

  /**
   * Returns a requeue delay if the write is rate-limited. Throws a `KubeError` with `Conflict` if the object has
   * changed since it was read.
   */
  async write(object: T, status: object): Promise<Requeue | undefined> {
    const { client, resource, reflector, quietMs, timers = processTimers } = this.#options;
    const key = keyOf(object);
    const patch = patchOf(object.status, status);
    if (patch === undefined) return undefined;
    const intervalMs = 'conditions' in patch ? Math.min(quietMs, conditionWriteIntervalMs) : quietMs;
    const waitMs = (this.#writtenAtMs.get(key) ?? -Infinity) + intervalMs - timers.nowMs();
    if (waitMs > 0) return { requeueAfterMs: waitMs };
    try {
      reflector.adopt(await patchStatus(client, resource, object, patch));
    } catch (error) {
      // The object was deleted, so nobody will read its status.
      if (!isKubeError(error, 'NotFound')) throw error;
    }
    this.#writtenAtMs.set(key, timers.nowMs());
    return undefined;
  }

  forget(key: string): void {
    this.#writtenAtMs.delete(key);
  }
}

/** Builds the merge patch: the changed fields, and `null` for those to remove. Undefined if nothing changed. */
function patchOf(known: object | undefined, status: object): object | undefined {
  const before = new Map<string, unknown>(Object.entries(known ?? {}));
  const changed = Object.entries(status).filter(
    ([name, value]) => value !== undefined && !isSameJson(value, before.get(name)),
  );
  const removed = [...before.keys()].filter((name) => (status as Record<string, unknown>)[name] === undefined);
  if (changed.length + removed.length === 0) return undefined;
  return { ...Object.fromEntries(changed), ...Object.fromEntries(removed.map((name) => [name, null])) };
}
