// Applies `spec.limit` for the Workflow controller: says whether a run may start, and wakes the runs whose verdict has
// changed. `decideLimit` decides, from the Workflows in the watch cache. All state here is derived from them, except
// for the permits of runs whose status does not show their start yet.
import { isSameJson } from '#core/base/same-json.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { restoredState } from '#core/resources/workflow/restored-workflow.ts';
import {
  contenderOf,
  decideLimit,
  fitsBesideDeleted,
  hasStarted,
  limitIdOf,
  orderOf,
  ticketOf,
  type Contender,
  type LimitVerdict,
} from '#core/runs/workflow/admission/limit-queue.ts';
import { awaitedTemplatesOf, isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import { GroupWaker } from '../../control/group-waker.ts';
import { homeGroup } from '../../observed/object-groups.ts';
import { DeletedHolders, type DeletedHoldersDeps } from './deleted-holders.ts';
import { isUnlisted } from './scheduled-runs.ts';

interface Decision {
  readonly namespace: string;
  readonly verdicts: ReadonlyMap<string, LimitVerdict>;
  isOutdated: boolean;
}

/** The limits of all namespaces, for one term as leader. */
export class RunLimits {
  readonly #deps: DeletedHoldersDeps;
  readonly #deleted: DeletedHolders;
  readonly #enqueue: (key: string) => void;
  readonly #waker: GroupWaker;
  /** By the id of the limit. */
  readonly #decisions = new Map<string, Decision>();
  /** By the key of the Workflow: the start for which it was given a permit. */
  readonly #grants = new Map<string, string>();
  readonly #listings = new Map<string, Promise<void>>();
  readonly #validity = new WeakMap<object, boolean>();

  constructor(deps: DeletedHoldersDeps, enqueue: (key: string) => void) {
    this.#deps = deps;
    this.#deleted = new DeletedHolders(deps);
    this.#enqueue = enqueue;
    this.#waker = new GroupWaker((id) => this.#verdictsOf(id).size, deps.timers);
  }

  onWorkflowChange({ key, object, previous }: Change<CachedWorkflow>): void {
    const known = object ?? previous;
    const id = known && limitIdOf(known);
    if (id === undefined) return;
    const [before, after] = [previous, object].map((each) => each && this.#contenderOf(each));
    if (object === undefined || after === undefined || this.#grants.get(key) !== startOf(object))
      this.#grants.delete(key);
    if (isSameJson(before ?? null, after ?? null)) return;
    this.#invalidate(id);
    this.#waker.wake(id);
  }

  /** Call it when another operator may have been the leader in these namespaces. */
  onGain(namespaces: ReadonlySet<string>): void {
    for (const namespace of namespaces) this.#listings.delete(namespace);
    for (const [id, { namespace }] of this.#decisions) if (namespaces.has(namespace)) this.#decisions.delete(id);
  }

  /**
   * Returns what a live run with a limit does now. After `Run` it holds a permit. Undefined if that cannot be decided
   * yet. Throws `KubeError`.
   */
  async verdictOf(workflow: CachedWorkflow): Promise<LimitVerdict | undefined> {
    // Only Workflow objects hold permits, because they outlast Redis. This run is about to get one.
    if (isStoredCanvasRun(workflow)) return undefined;
    const id = limitIdOf(workflow) ?? '';
    const key = keyOf(workflow);
    const run = this.#contenderOf(workflow);
    // An invalid or restored Workflow ends without a run.
    if (run === undefined) return { is: 'Run' };
    if (!run.isHolder) await this.#catchUp(workflow.metadata.namespace);
    if (this.#deps.reflectors.workflows.get(key) !== workflow) return undefined;
    // A scheduled run becomes a contender without a change of its Workflow.
    if (!this.#verdictsOf(id).has(run.name)) this.#invalidate(id);
    const verdict = this.#verdictsOf(id).get(run.name);
    return run.isHolder || verdict?.is !== 'Run' ? verdict : this.#grant(workflow, id);
  }

  /**
   * For a run with the verdict `Run`: the names of the deleted Workflows whose tasks must stop before it starts.
   * Undefined if that is not known yet. Throws `RunStoreUnavailable`.
   */
  async deletedAheadOf(workflow: CachedWorkflow): Promise<readonly string[] | undefined> {
    const id = limitIdOf(workflow) ?? '';
    const run = this.#contenderOf(workflow);
    if (run === undefined || hasStarted(workflow)) return [];
    const names = await this.#deleted.namesOf(workflow.metadata.namespace, id);
    return names && fitsBesideDeleted(run, this.#verdictsOf(id), names.length) ? [] : names;
  }

  isReplaced(workflow: CachedWorkflow): boolean {
    const id = limitIdOf(workflow);
    return id !== undefined && this.#verdictsOf(id).get(workflow.metadata.name)?.is === 'Cancel';
  }

  close(): void {
    this.#waker.close();
  }

  #grant(workflow: CachedWorkflow, id: string): LimitVerdict | undefined {
    if (this.#mayBePreceded(workflow, id)) return undefined;
    this.#grants.set(keyOf(workflow), startOf(workflow));
    this.#invalidate(id);
    return { is: 'Run' };
  }

  #invalidate(id: string): void {
    const decision = this.#decisions.get(id);
    if (decision !== undefined) decision.isOutdated = true;
  }

  #verdictsOf(id: string): ReadonlyMap<string, LimitVerdict> {
    const before = this.#decisions.get(id);
    if (before?.isOutdated === false) return before.verdicts;
    const workflows = this.#deps.reflectors.workflows.group(id);
    const namespace = workflows[0]?.metadata.namespace ?? '';
    const verdicts = decideLimit(workflows.flatMap((each) => this.#contenderOf(each) ?? []));
    if (verdicts.size === 0) this.#decisions.delete(id);
    else this.#decisions.set(id, { namespace, verdicts, isOutdated: false });
    for (const [name, { is }] of verdicts)
      if (is !== before?.verdicts.get(name)?.is) this.#enqueue(`${namespace}/${name}`);
    return verdicts;
  }

  /** A Workflow that will never run is no contender, so that it cannot replace or skip another. */
  #contenderOf(workflow: CachedWorkflow): Contender | undefined {
    const run = contenderOf(workflow);
    if (run === undefined || run.isHolder) return run;
    if (this.#grants.get(keyOf(workflow)) === startOf(workflow)) return { ...run, isHolder: true };
    const mayRun = restoredState(workflow) === undefined && !isUnlisted(workflow, this.#deps.reflectors);
    return mayRun && this.#isValid(workflow) ? run : undefined;
  }

  #isValid(workflow: CachedWorkflow): boolean {
    if (isTrimmed(workflow)) return workflow.trimmed.isInvalid !== true;
    const spec = workflow.spec as object;
    return this.#validity.getOrInsertComputed(spec, () => parseWorkflowSpec(spec).ok);
  }

  /** Whether an earlier run may need the permit: the cache lacks it, or its template is still being copied. */
  #mayBePreceded(workflow: CachedWorkflow, id: string): boolean {
    const { workflows } = this.#deps.reflectors;
    // The reply to a write of the operator can bring a retry into the cache before the watch has reported earlier runs.
    // The Workflow's own version counts too, because a ticket that was restored from a backup may never be reached.
    const versions = [ticketOf(workflow).resourceVersion, workflow.metadata.resourceVersion];
    if (!versions.some((version) => workflows.expected.hasReached(workflow.metadata.namespace, version))) return true;
    const unseen = workflows.expected.list().filter((each) => limitIdOf(each) === id);
    const unresolved = workflows
      .group(homeGroup(workflow.metadata.namespace))
      .filter(({ metadata, status }) => status?.state === undefined && metadata.deletionTimestamp === undefined)
      .filter((each) => awaitedTemplatesOf(each) !== undefined);
    return [...unseen, ...unresolved].some((each) => orderOf(each) < orderOf(workflow));
  }

  /** Lists a namespace once from the API server, because the cache may lack what the previous leader has started. */
  async #catchUp(namespace: string): Promise<void> {
    const { workflows } = this.#deps.reflectors;
    const list = async (): Promise<void> => {
      for (const workflow of await workflows.listUncached([namespace])) {
        if (contenderOf(workflow) === undefined) continue;
        workflows.adopt(workflow);
        workflows.expected.add(workflow);
      }
    };
    const listing = this.#listings.getOrInsertComputed(namespace, list);
    await listing.catch((error: unknown) => {
      this.#listings.delete(namespace);
      throw error;
    });
  }
}

/** Identifies one start of a run: its first, or the retry after one of its ends. */
function startOf({ metadata, status }: CachedWorkflow): string {
  return `${metadata.uid} ${status?.finishedAt ?? ''} ${status?.retried ?? 0}`;
}
