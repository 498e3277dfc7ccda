import { decodeTaskId } from '#core/base/task-id.ts';
import { celeryException, encodeException } from '#core/celery/exception.ts';
import { encodeResultMeta } from '#core/celery/result-meta.ts';
import { wireNameOf, queuesOf } from '../../observed/routed-queue.ts';
import type { Revoke } from '../../runs/given-ids/revoked-ids.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { endIdsOfMessage } from './end-given-ids.ts';

/** As many as Celery's workers remember. */
const mostRemembered = 50_000;

const revokedEnd = { status: 'REVOKED', exception: celeryException('TaskRevokedError', 'revoked') } as const;

type Deps = Pick<ControllerDeps, 'reflectors' | 'objectless' | 'log' | 'engines' | 'nowMs'>;
type Listener = (namespace: string, ids: readonly string[]) => void;

/** The ids that Celery clients revoked lately. Canvases that still wait are taken out of their queue at once. */
export class RevokedCanvases {
  readonly #deps: Deps;
  readonly #listener: Listener;
  readonly #ids = new Set<string>();
  readonly #heard = new WeakSet<CanvasPorts>();

  constructor(deps: Deps, listener: Listener) {
    this.#deps = deps;
    this.#listener = listener;
  }

  has(taskId: string): boolean {
    return this.#ids.has(taskId);
  }

  /** Listens on a connection until its ports are closed. Harmless when repeated. */
  listen(ports: CanvasPorts): void {
    if (this.#heard.has(ports)) return;
    this.#heard.add(ports);
    const { ref } = ports.connection;
    const warn = (message: string) => (error: unknown) => this.#deps.log.warn({ ...ref, err: error }, message);
    const revoked = (all: readonly string[], revoke: Revoke): void => {
      this.#deps.engines.revokedIn(ref.namespace).add(all, revoke);
      // The operator itself revokes the tasks of its runs in this way.
      const ids = all.filter((id) => decodeTaskId(id) === undefined);
      if (ids.length === 0) return;
      this.#remember(ids);
      this.#withdraw(ports, new Set(ids)).catch(warn('a revoked canvas may still wait in its queue'));
      this.#listener(ref.namespace, ids);
    };
    const earlier = (ids: readonly string[]): void =>
      revoked(ids, { atMs: 0, heardAtMs: this.#deps.nowMs(), terminates: false });
    ports.canvases
      .hearRevokes((ids, terminates) => revoked(ids, { atMs: this.#deps.nowMs(), terminates }))
      .then(
        // Celery's workers remember what was revoked while no operator listened.
        () => ports.canvases.revokedBefore(earlier).catch(warn('canvases that were revoked before may still run')),
        warn('Celery clients cannot revoke canvases, because the account may not hear remote control'),
      );
  }

  #remember(ids: readonly string[]): void {
    for (const id of ids) this.#ids.add(id);
    for (const id of this.#ids) {
      if (this.#ids.size <= mostRemembered) break;
      this.#ids.delete(id);
    }
  }

  async #withdraw(ports: CanvasPorts, ids: ReadonlySet<string>): Promise<void> {
    const { connection, canvases, results } = ports;
    for (const queue of queuesOf(this.#deps.reflectors, connection.ref)) {
      if (queue.spec.canvases === undefined) continue;
      const texts: string[] = [];
      const removed = await canvases.withdraw(wireNameOf(queue), ids, (text) => texts.push(text));
      for (const text of texts) await endIdsOfMessage(text, revokedEnd, { ports, deps: this.#deps });
      await results.store([...removed].map((id) => ({ id, text: revokedText(id), isForWorkers: true })));
    }
  }
}

function revokedText(id: string): string {
  const resultText = encodeException(revokedEnd.exception);
  const dateDone = new Date().toISOString().replace('Z', '+00:00');
  return encodeResultMeta({ id, status: 'REVOKED', resultText, dateDone });
}
