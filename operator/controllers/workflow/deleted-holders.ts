// Finds the runs of a `spec.limit` whose Workflows were deleted, and whose tasks may still be running. The engines of
// the namespace know them from the run registry, also if they were deleted while no operator ran.
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { failureOf } from '../../connections/connection-state.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import { stopGraceMs } from '../../engine/stopping/cancellation.ts';
import type { PermitHolder } from '../../engine/stopping/permit-holders.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/**
 * An engine frees a permit after the grace period. This limit applies if it never begins to stop the run, or never
 * opens, so that no permit can leak.
 */
const maxWaitMs = 2 * stopGraceMs;

export type DeletedHoldersDeps = Pick<ControllerDeps, 'reflectors' | 'connections' | 'engines' | 'timers'>;

export class DeletedHolders {
  readonly #deps: DeletedHoldersDeps;
  /** Since when runs have waited for each deleted holder, and for each connection that is being opened. */
  readonly #awaitedSinceMs = new WeakMap<object, number>();

  constructor(deps: DeletedHoldersDeps) {
    this.#deps = deps;
  }

  /** The names that their Workflows had. Undefined while a connection is being opened. Throws `RunStoreUnavailable`. */
  async namesOf(namespace: string, limitId: string): Promise<readonly string[] | undefined> {
    const engines = this.#enginesIn(namespace);
    if (engines === undefined) return undefined;
    const holders = await Promise.all(engines.map((engine) => engine.permitHolders(limitId)));
    return holders
      .flat()
      .filter((holder) => this.#isDeleted(namespace, holder) && this.#mayAwait(holder))
      .map(({ name }) => name);
  }

  /** A connection that has failed is left out, because it must not stop the runs of other connections. */
  #enginesIn(namespace: string): readonly RunEngine[] | undefined {
    const { reflectors, connections, engines } = this.#deps;
    const names = new Set(reflectors.taskQueues.group(namespace).map(({ spec }) => spec.connection));
    for (const { ref } of connections.listReady()) if (ref.namespace === namespace) names.add(ref.name);
    const open: RunEngine[] = [];
    for (const name of names) {
      const state = connections.get({ namespace, name });
      const found = state.state === 'Ready' ? engines.get(state.connection) : undefined;
      if (found !== undefined && 'engine' in found) open.push(found.engine);
      else if (failureOf(state) === undefined && this.#mayAwait(state)) return undefined;
    }
    return open;
  }

  #isDeleted(namespace: string, { name, uid }: PermitHolder): boolean {
    const workflow = this.#deps.reflectors.workflows.get(`${namespace}/${name}`);
    return workflow === undefined || runUidOf(workflow) !== uid || workflow.metadata.deletionTimestamp !== undefined;
  }

  #mayAwait(awaited: object): boolean {
    const nowMs = this.#deps.timers.nowMs();
    const sinceMs = this.#awaitedSinceMs.getOrInsert(awaited, nowMs);
    return nowMs - sinceMs < maxWaitMs;
  }
}
