// Stores a final result under every task id that a Celery client chose, in the cases where no worker does: later
// attempts, failures that the engine detected or chose not to retry, and tasks that never ran. Without it the client's
// `AsyncResult.get()` would wait forever.
import { chunksOf } from '#core/base/chunks.ts';
import { isoOf } from '#core/base/iso-date.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { isLoneErrback } from '#core/runs/canvas/members.ts';
import { stepAt, type Plan, type PlanStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { neutralizeReferences } from '#core/celery/values/large-value.ts';
import { withTaskName } from '#core/celery/results/extended-result.ts';
import { copyResultToId } from '#core/celery/results/result-copy.ts';
import { encodeResultMeta, mayHaveEnded, statusOf } from '#core/celery/results/result-meta.ts';
import { isOver } from '#core/runs/workflow/evaluate/element-state.ts';
import { missingInputOf } from '#core/runs/workflow/evaluate/missing-input.ts';
import { forEachClientId, clientIdOf, succeededUnderClientId } from '#core/runs/workflow/publish/client-id.ts';
import { endedTaskId, hasClientId, isStoredByWorker } from '#core/runs/workflow/publish/message.ts';
import type { SlotRecord } from '#core/runs/workflow/state/advance.ts';
import type { StepMember } from '#core/runs/workflow/state/expanded-map.ts';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import { slotOf, taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import { hasEnded, readSlot } from '#core/runs/workflow/state/slots.ts';
import { failureAt } from '#core/runs/workflow/evaluate/failed-member.ts';
import {
  revokedResult,
  endOfFailure,
  NeverRanEnds,
  type NeverRanResult,
} from '#core/runs/workflow/values/never-ran.ts';
import { withoutAdded } from '#core/runs/workflow/values/added-members.ts';
import { valueOf } from '#core/runs/workflow/values/value.ts';
import { isRoute, RouteCache, type Router, type Route } from '../ports/route.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { TextFetcher } from '../run/text-fetcher.ts';
import type { ClientIdRegistry, HoldingRun } from './client-id-registry.ts';
import {
  finalResultBatchSize,
  failureText,
  batchesThatFit,
  requestCopies,
  storeFinalResults,
  type ClientIdResult,
} from './store-final-results.ts';

type EndingRun = HoldingRun & {
  readonly plan: Plan;
  readonly supplies: Pick<TextFetcher, 'fetch' | 'mayLack' | 'releaseUnneeded'>;
};

export interface ClientIdResultsPorts extends Pick<RunPorts, 'results' | 'clock' | 'broker' | 'newTag'> {
  readonly clientIds: ClientIdRegistry;
}

/** An ended task that has a client id. */
interface EndedTask extends StepMember {
  readonly id: string;
  /** Undefined inside a map that never began. */
  readonly slot: number | undefined;
}

/** Maximum number of results in one call that must first be read from the result store. */
const copiesPerCall = 8;

const valueUnavailable = engineFailure('ValueUnavailable', 'the task succeeded, but its result is no longer stored');

/** Writes the missing results of one run's client ids. Idempotent. */
export class ClientIdResults {
  readonly #run: EndingRun;
  readonly #ports: ClientIdResultsPorts;
  /** `step/member` of the tasks whose result was stored in this round. */
  readonly #stored = new Set<string>();
  /** The ids of tasks that ended in an earlier round, and whose results are no longer stored. */
  #missing: ReadonlySet<string> = new Set();
  readonly #appStore: AppResultStoreRoutes;
  #round = 0;
  #isDeleted = false;
  #isDue: boolean;

  constructor(run: EndingRun, router: Router, ports: ClientIdResultsPorts) {
    this.#appStore = new AppResultStoreRoutes(run.plan, router);
    this.#run = run;
    this.#ports = ports;
    this.#isDue = run.plan.sent !== undefined;
  }

  /** Whether `store` may have something to do. */
  get isDue(): boolean {
    return this.#isDue;
  }

  /** Call it with the records of each pass, and without any when the run was loaded from its store. */
  onRecorded(records?: readonly SlotRecord[]): void {
    if (this.#isDue || this.#run.plan.sent === undefined) return;
    const isOpen = ({ slot }: SlotRecord): boolean =>
      hasEnded(slot.state) && (!succeededUnderClientId(slot) || this.#appStore.isMissedBySome);
    this.#isDue = this.#run.view.evaluation.stage === 'Ended' || (records?.some(isOpen) ?? true);
  }

  /**
   * Stores the missing results. Returns false while the memory budget does not allow loading a value; the run is woken
   * when it does. Throws what the store throws.
   */
  async store(): Promise<boolean> {
    const { identity, view, supplies } = this.#run;
    if (identity.round !== this.#round) {
      this.#missing = await this.#findMissing();
      this.#stored.clear();
    }
    this.#round = identity.round;
    const open = await this.#withoutStoredByWorkers(this.#unstored());
    const neverRan = new NeverRanEnds(view, (at) => clientIdOf(view.plan, at) ?? this.#encodedIdOf(at));
    const readFor = (each: EndedTask): string | undefined => (this.#hasRun(each) ? this.#encodedIdOf(each) : undefined);
    try {
      for await (const part of batchesThatFit(this.#batches(open), readFor, this.#ports.results)) {
        const ends = await this.#endsOf(part, neverRan);
        if (ends === undefined) return false;
        await storeFinalResults(ends, this.#ports.results, (_, at) => this.#isFree(part[at]));
        const { route } = this.#appStore;
        if (route !== undefined)
          await requestCopies(
            part.map(({ id }) => id),
            route,
            this.#ports,
          );
        for (const { step, member } of part) this.#stored.add(`${step}/${member}`);
      }
    } finally {
      if (supplies.mayLack) supplies.releaseUnneeded();
    }
    this.#isDue = false;
    return true;
  }

  /** Stores all results of a run whose Workflow was deleted. Tasks that have not ended count as revoked. */
  async storeAll(): Promise<void> {
    this.#isDeleted = true;
    await this.store();
  }

  /**
   * Finds the ids whose results are missing. A new round may follow data loss, which also removed the results that
   * workers had stored.
   */
  async #findMissing(): Promise<ReadonlySet<string>> {
    const { plan, state } = this.#run.view;
    const ids = [] as string[];
    const missing = new Set<string>();
    forEachClientId(plan, (id, { index: step }, member) => {
      if (this.#hasRun({ id, step, member, slot: taskSlotOf(plan, state.maps, { step, member }) })) ids.push(id);
    });
    for (const part of chunksOf(ids, finalResultBatchSize)) {
      const there = await this.#ports.results.preview(part);
      for (const [index, id] of part.entries()) if (!isEnd(there[index]?.head)) missing.add(id);
    }
    return missing;
  }

  /**
   * False if another task is using the same id on the wire. That task will store the result, and an existing one would
   * keep its worker from storing.
   */
  #isFree(task: EndedTask | undefined): boolean {
    return task !== undefined && !this.#ports.clientIds.isHeldByOther(task.id, this.#run, task.slot);
  }

  #unstored(): readonly EndedTask[] {
    const { plan, state } = this.#run.view;
    const found: EndedTask[] = [];
    forEachClientId(plan, (id, task, member) => {
      const slot = taskSlotOf(plan, state.maps, { step: task.index, member });
      const ended = { id, step: task.index, member, slot };
      if (this.#mayNeedEnd(task, ended) && !this.#stored.has(`${task.index}/${member}`)) found.push(ended);
    });
    return found;
  }

  /** A worker stores RETRY instead of a failure that the engine may repeat. A missing result was forgotten. */
  async #withoutStoredByWorkers(tasks: readonly EndedTask[]): Promise<readonly EndedTask[]> {
    const { view } = this.#run;
    const failed = tasks.filter(
      (each) =>
        this.#hasRun(each) &&
        this.#isWrittenByWorker(each) &&
        isStoredByWorker(readSlot(view.state.slots, each.slot ?? 0).state, failureAt(view, each)),
    );
    for (const part of chunksOf(failed, finalResultBatchSize)) {
      const there = await this.#ports.results.preview(part.map(({ id }) => id));
      for (const [at, { step, member }] of part.entries())
        if (statusOf(there[at]?.head ?? '') !== 'RETRY') this.#stored.add(`${step}/${member}`);
    }
    return tasks.filter(({ step, member }) => !this.#stored.has(`${step}/${member}`));
  }

  #batches(tasks: readonly EndedTask[]): readonly (readonly EndedTask[])[] {
    const parts: EndedTask[][] = [];
    let capacity = 0;
    for (const ended of tasks) {
      if (capacity <= 0) {
        capacity = finalResultBatchSize;
        parts.push([]);
      }
      capacity -= this.#hasRun(ended) ? finalResultBatchSize / copiesPerCall : 1;
      parts.at(-1)?.push(ended);
    }
    return parts;
  }

  #mayNeedEnd(task: TaskStep, ended: EndedTask): boolean {
    if (!this.#hasRun(ended)) return !isLoneErrback(task) && this.#neverRuns(task, ended);
    const { state, given } = readSlot(this.#run.view.state.slots, ended.slot ?? 0);
    // As in Celery, the id of an errback gets a result only if a message had that id.
    if (isLoneErrback(task) && given !== true) return false;
    return state !== 'Succeeded' || !this.#isWrittenByWorker(ended);
  }

  /** Whether the client reads what the worker of the task's last attempt writes. */
  #isWrittenByWorker({ id, step, slot = 0 }: EndedTask): boolean {
    const { view, identity, plan } = this.#run;
    const isMissed = this.#missing.has(id) || this.#appStore.isMissedBy(stepAt(plan, step) as TaskStep);
    return hasClientId(identity, readSlot(view.state.slots, slot)) && !isMissed;
  }

  #neverRuns(task: TaskStep, { slot }: EndedTask): boolean {
    const { plan, evaluation } = this.#run.view;
    if (evaluation.stage === 'Ended' || this.#isDeleted) return true;
    // Several callbacks may share one id, so one that is skipped must not store a result while another may still be
    // called.
    return isOutsideHandlers(plan, task) && isOver(evaluation.states[slot ?? task.map] ?? 'Waiting');
  }

  #hasRun({ slot }: EndedTask): boolean {
    const state = slot === undefined ? 'Waiting' : readSlot(this.#run.view.state.slots, slot).state;
    return hasEnded(state) && state !== 'PassedOver';
  }

  async #endsOf(part: readonly EndedTask[], neverRan: NeverRanEnds): Promise<readonly ClientIdResult[] | undefined> {
    const ran = part.filter((each) => this.#hasRun(each));
    const texts = ran.length === 0 ? [] : await this.#ports.results.read(ran.map((each) => this.#encodedIdOf(each)));
    const ends: ClientIdResult[] = [];
    // A result for the app's own store must not expire before a pool has copied it.
    const expiry = this.#appStore.route === undefined ? this.#run.plan.resultExpiry : undefined;
    for (const each of part) {
      const hasRun = ran.includes(each);
      const text = hasRun
        ? await this.#outcomeText(each, texts[ran.indexOf(each)])
        : await this.#textOf(each.id, neverRan.endOf(each));
      if (text === undefined) return undefined;
      const { plan } = this.#run;
      const named = withTaskName(text, (stepAt(plan, each.step) as TaskStep).task, plan.sent?.headers);
      ends.push({ id: each.id, text: copyResultToId(each.id, named), replaces: hasRun || this.#round > 0, expiry });
    }
    return ends;
  }

  /** What the worker stored under the attempt's encoded id, or else the outcome that the run has retained. */
  #outcomeText(at: EndedTask, stored = ''): Promise<string | undefined> | string {
    const { view } = this.#run;
    const { state } = readSlot(view.state.slots, at.slot ?? 0);
    if (state === 'Succeeded')
      return statusOf(stored) === 'SUCCESS' ? stored : this.#textOf(at.id, { status: 'SUCCESS', of: at });
    const failure = failureAt(view, at);
    const end = state === 'Cancelled' ? revokedResult : endOfFailure(failure);
    return isStoredByWorker(state, failure) && statusOf(stored) === end.status ? stored : this.#textOf(at.id, end);
  }

  async #textOf(id: string, end: NeverRanResult): Promise<string | undefined> {
    const nowMs = this.#ports.clock.nowMs();
    if (end.status !== 'SUCCESS') return failureText(id, end, nowMs);
    for (;;) {
      const { plan, state } = this.#run.view;
      try {
        return this.#successText(id, neutralizeReferences(withoutAdded(valueOf(plan, state, end.of))));
      } catch (error) {
        const lack = missingInputOf(plan, state, error);
        if (lack === undefined || !('fetch' in lack))
          return failureText(id, { status: 'FAILURE', failure: valueUnavailable }, nowMs);
        if (!(await this.#run.supplies.fetch([lack.fetch]))) return undefined;
      }
    }
  }

  #successText(id: string, resultText: JsonText): string {
    return encodeResultMeta({ id, status: 'SUCCESS', resultText, dateDone: isoOf(this.#ports.clock.nowMs()) });
  }

  #encodedIdOf(at: StepMember): string {
    const { identity, view } = this.#run;
    return endedTaskId(
      identity,
      at,
      readSlot(view.state.slots, slotOf(view.plan, view.state.maps, at.step, at.member)),
    );
  }
}

function isEnd(head: string | undefined): boolean {
  return head !== undefined && mayHaveEnded(head);
}

/** Whether a step is neither a handler nor inside one. */
function isOutsideHandlers(plan: Plan, { role, parent }: PlanStep): boolean {
  return role === 'Member' && (parent === -1 || isOutsideHandlers(plan, stepAt(plan, parent)));
}

interface Reach {
  readonly route: Route | undefined;
  readonly missedBy: ReadonlySet<TaskStep>;
}

/**
 * Some Celery apps have their own result backend, which only their workers can reach. The operator must therefore ask a
 * worker to write results there. For one run, this finds a queue whose workers can do that, and the tasks whose own
 * workers do not write to that backend. Both are computed from the routes at first use, and then cached.
 */
class AppResultStoreRoutes {
  readonly #plan: Plan;
  readonly #router: Router;
  #known: Reach | undefined;

  constructor(plan: Plan, router: Router) {
    this.#plan = plan;
    this.#router = router;
  }

  /** A queue whose workers can write to the app's store. Undefined if no task of the run goes to one. */
  get route(): Route | undefined {
    return this.#reach().route;
  }

  /** Whether the app has its own store, and the workers of this task do not write to it. */
  isMissedBy(task: TaskStep): boolean {
    return this.#reach().missedBy.has(task);
  }

  get isMissedBySome(): boolean {
    return this.#reach().missedBy.size > 0;
  }

  #reach(): Reach {
    if (this.#known !== undefined) return this.#known;
    const routes = new RouteCache(this.#router);
    const tasks = this.#plan.steps.filter((step) => step.kind === 'Task');
    const all = tasks.map((task) => routes.find(task, { attempt: 0, lost: 0 }));
    const writing = all.map((found) => (isRoute(found) && found.hasOwnResults ? found : undefined));
    const route = writing.find((found) => found !== undefined);
    this.#known = { route, missedBy: new Set(route === undefined ? [] : tasks.filter((_, at) => !writing[at])) };
    return this.#known;
  }
}
