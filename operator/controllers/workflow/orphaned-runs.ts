// Cleans up orphaned runs: those that are still registered in Redis although they have no live Workflow, because it was
// deleted or marked as ended while no operator was watching.
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { wireNamesOf } from '../../observed/task-queues.ts';
import { isLive } from './workflow-settings.ts';

/** The number of engine sweeps between two searches, which is about five minutes. */
const sweepsPerSearch = 60;

interface Deps extends Pick<ControllerDeps, 'reflectors' | 'canvasRuns' | 'log'> {
  /** Called before a run whose Workflow no longer exists is stopped. */
  readonly onOrphan?: (run: RunKey, home: { readonly engine: RunEngine; readonly ref: ConnectionRef }) => Promise<void>;
}

/**
 * Searches when a home connection opens, after a Workflow was deleted (this leader may never have resumed its run), and
 * every few minutes. After a failure it searches again with the next sweep.
 */
export class OrphanedRuns {
  readonly #deps: Deps;
  readonly #sweepsLeft = new Map<RunEngine, { readonly ref: ConnectionRef; sweeps: number }>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  watch(ref: ConnectionRef, engine: RunEngine): void {
    const watched = { ref, sweeps: 0 };
    this.#sweepsLeft.set(engine, watched);
    engine.onSwept(() => {
      watched.sweeps -= 1;
      if (watched.sweeps <= 0) void this.#search(engine, watched);
    });
    void this.#search(engine, watched);
  }

  /** Makes the next sweep search this namespace, because a Workflow was deleted there. */
  searchSoon(namespace: string): void {
    for (const watched of this.#sweepsLeft.values()) if (watched.ref.namespace === namespace) watched.sweeps = 0;
  }

  async #search(engine: RunEngine, watched: { readonly ref: ConnectionRef; sweeps: number }): Promise<void> {
    watched.sweeps = sweepsPerSearch;
    try {
      await this.#endOrphans(engine, watched.ref);
    } catch (error) {
      watched.sweeps = 0;
      this.#deps.log.warn(
        { err: error },
        'could not check Redis for runs whose Workflows no longer exist; trying again',
      );
    }
  }

  async #endOrphans(engine: RunEngine, ref: ConnectionRef): Promise<void> {
    const { reflectors, canvasRuns, log } = this.#deps;
    const registered = await engine.registered();
    // The Workflows are listed after the runs were read, so a run that starts in between has its Workflow in this list.
    const unlisted = missingFrom(reflectors.workflows.list(), registered);
    const unknown = await canvasRuns.selectUnknownUids(
      unlisted.map(({ uid }) => uid),
      'Live',
    );
    const missing = unlisted.filter(({ uid }) => unknown.has(uid));
    if (missing.length === 0) return;
    // The watch cache may lack a Workflow whose run was started by another operator that has not stopped leading yet.
    // Confirm with the API server, or that live run would lose its messages.
    const workflows = await reflectors.workflows.listUncached();
    const confirmed = missingFrom(workflows, missing);
    const existing = new Set(
      workflows.filter(({ metadata }) => metadata.deletionTimestamp === undefined).map(runUidOf),
    );
    const orphans = confirmed.filter(({ uid }) => engine.find(uid) === undefined);
    const queues = wireNamesOf(reflectors, ref);
    for (const run of orphans) {
      if (!existing.has(run.uid)) await this.#deps.onOrphan?.(run, { engine, ref });
      await engine.endOrphan(run, queues);
    }
    if (orphans.length > 0)
      log.info({ runs: orphans.length }, 'stopped and cleaned up runs whose Workflows no longer exist');
  }
}

function missingFrom(workflows: readonly CachedWorkflow[], runs: readonly RunKey[]): readonly RunKey[] {
  const live = new Set(
    workflows.filter((each) => isLive(each) && each.metadata.deletionTimestamp === undefined).map(runUidOf),
  );
  return runs.filter(({ uid }) => !live.has(uid));
}
