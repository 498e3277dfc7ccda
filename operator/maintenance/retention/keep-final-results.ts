// Background job that keeps the final result of each Workflow in Redis for as long as the Workflow exists, within the
// bounds of its namespace. Each pass compares the kept results with the Workflows, so it also finds what ended or was
// deleted while no operator ran.
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { needsKeeping, selectResultsToKeep, type ResultSize } from '#core/runs/workflow/retention/final-results.ts';
import { nameOf } from '#io/kube/object.ts';
import type { FinalResultStore, ResultOfRun } from '#io/runs/redis/retention/final-result-store.ts';
import { showsResult } from '../../controllers/workflow/workflow-settings.ts';
import type { Job, JobDeps, JobScope } from '../job.ts';

const intervalMs = 15_000;
/** A deleted Workflow's result is released before `deleteStaleValues` looks for its large values. */
const debounceMs = 2_000;
/** How often the index is read, and every result is measured again and has its expiry renewed. */
const renewalIntervalMs = 3_600_000;

type Candidate = ResultOfRun & ResultSize & { readonly finishedAt: string };

export const keepFinalResults: Job = (deps, scopesIn) => {
  const { finalResultsOn } = deps.ports;
  if (finalResultsOn === undefined) return undefined;
  const keepers = new WeakMap<JobScope, ResultKeeper>();
  return {
    close: deps.reflectors.workflows.subscribe(({ key, object, previous }) => {
      if (object !== undefined) return;
      for (const scope of scopesIn(nameOf(key).namespace))
        if (keepers.get(scope)?.keeps(previous?.status?.resultTaskId) === true) scope.runWithin(debounceMs);
    }),
    onConnection: (scope) => {
      const keeper = new ResultKeeper(scope, finalResultsOn(scope.connection), deps);
      keepers.set(scope, keeper);
      const failure = { message: 'the expiry of final results could not be updated; trying again' };
      return { everyMs: intervalMs, runsImmediately: true, failure, run: () => keeper.reconcile() };
    },
  };
};

/** Keeps results in the Redis of one connection. It considers all Workflows of the namespace, because two of its connections may share a Redis. */
class ResultKeeper {
  readonly #scope: JobScope;
  readonly #store: FinalResultStore;
  readonly #deps: JobDeps;
  /** The measured results. Null for one that is missing or needs no keeping. */
  #measured = new WeakMap<CachedWorkflow, Candidate | null>();
  /** The results that the previous pass kept, by id. */
  #kept: ReadonlyMap<string, ResultOfRun> = new Map();
  #renewAtMs = -Infinity;

  constructor(scope: JobScope, store: FinalResultStore, deps: JobDeps) {
    this.#scope = scope;
    this.#store = store;
    this.#deps = deps;
  }

  keeps(id = ''): boolean {
    return this.#kept.has(id);
  }

  async reconcile(): Promise<void> {
    const { timers, ports } = this.#deps;
    const isRenewal = timers.nowMs() >= this.#renewAtMs;
    if (isRenewal) this.#measured = new WeakMap();
    const kept = isRenewal ? await this.#store.listKept() : [...this.#kept.values()];
    const keptIds = new Set(kept.map(({ id }) => id));
    const candidates = await this.#candidatesAmong(await this.#listWorkflows(kept));
    // An account may lack `INFO`. Only the fixed bound applies then.
    const memory =
      candidates.length === 0
        ? undefined
        : await ports.readMemory?.(this.#scope.connection.results).catch(() => undefined);
    const results = candidates.map((each) => ({ ...each, isKept: keptIds.has(each.id) }));
    const selected = selectResultsToKeep(results, memory ?? {});
    if (this.#scope.hasEnded()) return;
    const selectedById = new Map(selected.map((result) => [result.id, result]));
    await this.#store.release(kept.filter(({ id }) => !selectedById.has(id)));
    await this.#store.keep(selected.filter(({ isKept }) => isRenewal || !isKept));
    this.#kept = selectedById;
    if (isRenewal) this.#renewAtMs = timers.nowMs() + renewalIntervalMs;
  }

  /** Asks the API server if another leader has kept a result whose Workflow the watch may not have seen yet. */
  async #listWorkflows(kept: readonly ResultOfRun[]): Promise<readonly CachedWorkflow[]> {
    const { workflows } = this.#deps.reflectors;
    const { namespace } = this.#scope.connection.ref;
    const cached = workflows.group(namespace);
    const inherited = kept.filter(({ id }) => !this.#kept.has(id));
    if (inherited.length === 0) return cached;
    const cachedIds = new Set(cached.map(({ status }) => status?.resultTaskId));
    return inherited.every(({ id }) => cachedIds.has(id)) ? cached : workflows.listUncached([namespace]);
  }

  async #candidatesAmong(workflows: readonly CachedWorkflow[]): Promise<readonly Candidate[]> {
    const succeeded = workflows.filter(({ status }) => status?.state === 'Succeeded');
    const unmeasured = succeeded.filter((workflow) => !this.#measured.has(workflow));
    const ids = unmeasured.map(({ status }) => status?.resultTaskId ?? '');
    const sizes = await this.#store.measure(ids, this.#scope.connection.settings.values !== undefined);
    for (const [at, workflow] of unmeasured.entries()) this.#measured.set(workflow, candidateOf(workflow, sizes[at]));
    return succeeded.flatMap((workflow) => this.#measured.get(workflow) ?? []);
  }
}

function candidateOf(workflow: CachedWorkflow, size: ResultSize | undefined): Candidate | null {
  if (size === undefined || size.bytes === 0 || !needsKeeping(size, showsResult(workflow))) return null;
  const { resultTaskId = '', finishedAt = '' } = workflow.status ?? {};
  return { ...size, uid: runUidOf(workflow), id: resultTaskId, finishedAt };
}
