// Subscribes to the revoke commands that Celery clients broadcast, and remembers the revoked ids. A revoked canvas that
// still waits is withdrawn from its queue immediately, and the listener cancels one that is running.
import { decodeTaskId } from '#core/base/task-id.ts';
import { encodeException } from '#core/celery/results/exception.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { readReuseLogs } from '#io/canvas-runs/reuse-log.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { wireNameOf, usableQueuesOf } from '../observed/task-queues.ts';
import { revokeTtlMs, type Revoke } from '../engine/client-ids/revoked-ids.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { failClientIdsOfMessage } from './fail-client-ids.ts';
import { revokedOutcome } from './read-canvas.ts';

/** The maximum number of remembered ids. Celery's workers have this limit too. */
const maxRevokedIds = 50_000;

type Deps = Pick<ControllerDeps, 'reflectors' | 'canvasRuns' | 'log' | 'engines' | 'nowMs' | 'sealKeys'>;
/** Gets the names that the runs of revoked ids have, if they exist. */
type Listener = (namespace: string, names: readonly string[]) => void;

/** The task ids that Celery clients have recently revoked. */
export class RevokedCanvases {
  readonly #deps: Deps;
  readonly #listener: Listener;
  /** When each id was revoked. */
  readonly #ids = new Map<string, number>();
  readonly #subscribed = new WeakSet<CanvasPorts>();

  constructor(deps: Deps, listener: Listener) {
    this.#deps = deps;
    this.#listener = listener;
  }

  /** Whether a revoke of the id applies to a run that was created at this time. */
  has(taskId: string, createdAtMs: number): boolean {
    const revokedAtMs = this.#ids.get(taskId);
    return revokedAtMs !== undefined && !(createdAtMs - revokedAtMs > revokeTtlMs);
  }

  /** Subscribes to revokes on a connection until its ports are closed. Idempotent. */
  listen(ports: CanvasPorts): void {
    if (this.#subscribed.has(ports)) return;
    this.#subscribed.add(ports);
    const { ref } = ports.connection;
    const warn = (message: string) => (error: unknown) => this.#deps.log.warn({ ...ref, err: error }, message);
    const onRevoked = (all: readonly string[], revoke: Revoke): void => {
      this.#deps.engines.revokedIn(ref.namespace).add(all, revoke);
      // Skip encoded ids: the operator itself revokes the tasks of its runs with the same command.
      const ids = all.filter((id) => decodeTaskId(id) === undefined);
      if (ids.length === 0) return;
      this.#remember(ids);
      this.#withdraw(ports, new Set(ids)).catch(
        warn('could not remove a revoked canvas from its queue; it may still be waiting there'),
      );
      this.#listener(
        ref.namespace,
        ids.map((id) => workflowNameOf(id)),
      );
      this.#cancelLaterRuns(ports, ids).catch(warn('could not look up the later runs of a revoked id; they may go on'));
    };
    const onEarlierRevokes = (ids: readonly string[]): void =>
      onRevoked(ids, { atMs: 0, heardAtMs: this.#deps.nowMs(), terminates: false });
    ports.canvases
      .subscribeToRevokes((ids, terminates) => onRevoked(ids, { atMs: this.#deps.nowMs(), terminates }))
      .then(
        // Celery's workers remember what was revoked while no operator was subscribed.
        () =>
          ports.canvases
            .revokedBefore(onEarlierRevokes)
            .catch(
              warn('could not query workers for earlier revokes; canvases that were revoked earlier may still run'),
            ),
        warn(
          'Celery clients cannot revoke canvases, because the broker user is not allowed to subscribe to ' +
            "Celery's remote control commands",
        ),
      );
  }

  #remember(ids: readonly string[]): void {
    for (const id of ids) this.#ids.set(id, this.#deps.nowMs());
    for (const id of this.#ids.keys()) {
      if (this.#ids.size <= maxRevokedIds) break;
      this.#ids.delete(id);
    }
  }

  async #cancelLaterRuns({ connection: { ref }, results }: CanvasPorts, ids: readonly string[]): Promise<void> {
    const logs = await readReuseLogs(results, ids);
    const names = ids.flatMap((id, at) => logs[at]?.runs.map(({ number }) => workflowNameOf(id, number)) ?? []);
    this.#listener(ref.namespace, names);
    for (const name of names) await this.#deps.canvasRuns.recordsOf(ref)?.request(name, 'Cancel');
  }

  async #withdraw(ports: CanvasPorts, ids: ReadonlySet<string>): Promise<void> {
    const { connection, canvases, results } = ports;
    for (const queue of usableQueuesOf(this.#deps.reflectors, connection)) {
      if (queue.spec.canvases === undefined) continue;
      const texts: string[] = [];
      const removed = await canvases.withdraw(wireNameOf(queue), ids, (text) => texts.push(text));
      for (const text of texts) await failClientIdsOfMessage(text, revokedOutcome, { ports, deps: this.#deps });
      await results.store([...removed].map((id) => ({ id, text: revokedText(id), isForWorkers: true })));
    }
  }
}

function revokedText(id: string): string {
  const resultText = encodeException(revokedOutcome.exception);
  const dateDone = new Date().toISOString().replace('Z', '+00:00');
  return encodeResultMeta({ id, status: 'REVOKED', resultText, dateDone });
}
