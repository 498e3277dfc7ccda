// The test oracle of a simulated world. It observes everything that the operators send, store, log or write, at the
// point where it arrives, and checks the invariants immediately. It also records what `check-run.ts` needs to check
// each run after it has ended.
import { stringifyJson } from '#core/base/json-text.ts';
import { decodeTaskId, type TaskIdFields } from '#core/base/task-id.ts';
import { mergedHeader } from '#core/celery/headers/merged-call.ts';
import { type StoredRun, discardsOf } from '#core/runs/workflow/state/advance.ts';
import type { RestoreRequest } from '#core/runs/workflow/recovery/restore.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { hasEnded, isInFlight, readSlot, slotBytes, slotStateAt, type Slot } from '#core/runs/workflow/state/slots.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { parseTag } from '#io/brokers/delivery-tag.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { decodeOutboxEntry } from '#io/brokers/outbox-entry.ts';
import type { BeginResponse, RunKey } from '#io/runs/run-store.ts';
import type { KubeEventInput } from '#io/kube/event-recorder.ts';
import type { StoredObject } from '../servers/object-rules.ts';
import type { RunStoreObserver } from '../servers/redis-ports.ts';
import { canary } from '../canvas/random-canvas.ts';
import type { FaultWindow } from '../kernel/faults.ts';
import { allQueueNames, retryQueue } from '../queue-names.ts';
import { Aftermath, anyFault, operatorAffectingFaults } from './aftermath.ts';
import type { Allowed } from './allowances.ts';
import { ApiWrites } from './runs/api-writes.ts';
import { Coverage, escalated, lostAttempt } from './coverage.ts';
import { stageOf } from './ended-runs/ended-run.ts';
import { hasSameBytes, checkOutcomesUnchanged } from './runs/check-final-outcomes.ts';
import { Findings } from './findings.ts';
import { checkChange } from './runs/check-change.ts';
import type { InvariantName } from './invariants.ts';
import { ResultLatencyChecker } from './runs/result-latency-checker.ts';
import { assertSame, Violation } from './violation.ts';
import { FairnessChecker } from './runs/fairness-checker.ts';
import { maxWaiting, type BackpressureInputs } from './runs/backpressure-limit.ts';
import { attemptKey, type SentMessage, type WorkflowCase } from './workflow-case.ts';

type Change = Parameters<RunStoreObserver['onAdvanced']>[0];

interface Runs {
  readonly before: StoredRun;
  readonly after: StoredRun;
}

export interface OracleContext {
  /** Virtual time. */
  readonly nowMs: () => number;
  /** The intervals in which faults are active. The list grows while the world runs. */
  readonly faultWindows: readonly FaultWindow[];
  /** Whether Redis has a result under this id now. */
  readonly hasResult: (id: string) => boolean;
  /** The latency of every connection. */
  readonly latencyMs: number;
}

/** The numbers of waiting messages that may exceed the backpressure limit. */
interface BackpressureExemptions {
  /** Steps of worker-driven runs. */
  readonly driven: number;
  /** Those that were sent while the queue had key rules. */
  readonly parked: number;
}

/**
 * A queue may hold as many messages as its workers claimed in 100 ms. The rest is the time until the operator learns
 * that they are done.
 */
const paceMs = 200;

/** Maximum size of a status. */
const maxStatusBytes = 64 * 1024;

export class Oracle implements RunStoreObserver {
  readonly coverage = new Coverage();
  readonly findings = new Findings();
  readonly aftermath: Aftermath;
  readonly writes = new ApiWrites();
  readonly cases: WorkflowCase[] = [];
  /** The first violation of an invariant. */
  violation: Violation | undefined;
  /** How often the broker has lost data. */
  brokerLosses = 0;
  /** By task id: how often its run had lost data when its message was last put into an outbox. */
  readonly #lossesWhenMade = new Map<string, number>();
  readonly #byRun48 = new Map<string, WorkflowCase>();
  readonly #keys = new Map<string, RunKey>();
  readonly #fences = new Map<number, number>();
  /** The operator that last took the fence of each shard. */
  readonly #fenceHolders = new Map<number, string>();
  /**
   * Which operator took which shard since Redis last lost its fences, as `operator-a/7`. Undefined if it never lost
   * them.
   */
  #takenSinceLoss: Set<string> | undefined;
  readonly #sentIds = new Set<string>();
  readonly #claimedIds = new Set<string>();
  /** By queue: the times at which workers claimed messages. */
  readonly #claimedAtMs = new Map<string, number[]>(allQueueNames.map((queue) => [queue, []]));
  /** By operator and run: since when the operator knows that the run is suspended. */
  readonly #suspended = new Map<string, number>();
  readonly #fairness = allQueueNames.map((queue) => new FairnessChecker(queue, this));
  readonly #results: ResultLatencyChecker;
  readonly #context: OracleContext;
  #changes = 0;

  constructor(context: OracleContext) {
    this.#context = context;
    this.aftermath = new Aftermath(context.faultWindows, context.nowMs);
    this.#results = new ResultLatencyChecker({ ...context, aftermath: this.aftermath, findings: this.findings });
  }

  add(workflow: WorkflowCase): void {
    this.cases.push(workflow);
  }

  /** Called when the Redis of the runs has lost data. That may affect every run that has begun, and the fences. */
  homeLostData(): void {
    for (const uid of this.#keys.keys()) this.runLostData(uid);
    this.#fences.clear();
    this.#fenceHolders.clear();
    this.#takenSinceLoss = new Set();
  }

  runLostData(uid: string): void {
    this.cases.find((each) => each.uid === uid)?.recordLoss(this.#context.nowMs());
  }

  caseOf(run48: string): WorkflowCase | undefined {
    return this.#byRun48.get(run48);
  }

  onBegan(uid: string, response: BeginResponse): void {
    const found = this.cases.find((each) => each.uid === uid);
    if (found === undefined) return;
    if (!response.ok) {
      found.wasMissed ||= response.refusal === 'HeadMissing';
      return;
    }
    const { run48 } = response.run;
    found.stored ??= response.stored;
    found.begunAtMs = Math.min(found.begunAtMs, this.#context.nowMs());
    this.#byRun48.set(run48, found);
    this.#keys.set(uid, { uid, run48 });
  }

  onRestored({ uid }: RunKey, { kept }: RestoreRequest, after: StoredRun | undefined): void {
    const found = this.cases.find((each) => each.uid === uid);
    if (found === undefined) return;
    if (found.stored !== undefined && stageOf(found, found.stored) === 'Ended') found.endedBeforeLoss = found.stored;
    // A second leader replaces what the first has restored, and with it all that was computed again since.
    if (found.lossesWhenRestored === found.losses) found.sentBeforeReplaced = found.sent.length;
    found.lossesWhenRestored = found.losses;
    found.wasRestoredAmongLeaders ||= this.aftermath.isActive(/^TwoLeaders/);
    if (after !== undefined) found.restored.push({ ...after, slots: after.slots.slice() });
    found.stored = after;
    for (const [at, text] of kept) if (typeof text === 'string') found.lastRetained.set(at, text);
  }

  keyOf(uid: string): RunKey | undefined {
    return this.#keys.get(uid);
  }

  onShardTaken(shard: number, fence: number, client: string): void {
    this.#fenceHolders.set(shard, client);
    this.#takenSinceLoss?.add(`${client}/${shard}`);
    this.guard(() => {
      if (fence <= (this.#fences.get(shard) ?? 0)) throw new Violation('P9', `fence ${fence} was given out twice`);
      this.#fences.set(shard, fence);
    });
  }

  beforeAdvance(): number {
    this.#changes += 1;
    return this.#changes;
  }

  onAdvanced(change: Change): void {
    this.guard(() => this.#checkAdvance(change));
    for (const { dispatch } of change.answer.ok ? change.request.publishes : []) {
      if (dispatch.by !== 'Outbox') continue;
      const losses = this.caseOf(change.run.run48)?.losses ?? 0;
      this.#lossesWhenMade.set(messageId(decodeOutboxEntry(dispatch.entry).message) ?? '', losses);
    }
  }

  resultStored(id: string, text: string): void {
    this.#results.stored(id, text, (run48) => this.caseOf(run48));
  }

  /** Called when an engine receives the settings of a Workflow. */
  onSettingsObserved(
    operator: string,
    { uid, suspended }: { readonly uid: string; readonly suspended: boolean },
  ): void {
    const key = `${operator}/${uid}`;
    if (!suspended) this.#suspended.delete(key);
    else if (!this.#suspended.has(key)) this.#suspended.set(key, this.#context.nowMs());
  }

  /** Hooks that are called before a worker claims messages, and for each message that it has claimed. */
  onPoll: () => void = () => undefined;
  onClaimed: (podUid: string, queue: string, isMerged: boolean, id: string) => void = () => undefined;

  /**
   * Called when a worker has claimed a message. Only the first claim is recorded, because a task may retry itself under
   * the same id.
   */
  claimed({ text, queue, tag }: Delivery): void {
    const id = messageId(text) ?? '';
    this.onClaimed(parseTag(tag)?.podUid ?? '', queue, text.includes(`"${mergedHeader}"`), id);
    const fields = decodeTaskId(id);
    this.#claimedAtMs.get(queue)?.push(this.#context.nowMs());
    if (fields === undefined || this.#claimedIds.has(id)) return;
    this.#claimedIds.add(id);
    this.#byRun48.get(fields.run48)?.claims.push(this.#sentOf(fields, queue));
  }

  #sentOf({ run48, step, member, round, attempt }: TaskIdFields, queue: string): SentMessage {
    const { nowMs } = this.#context;
    const losses = this.caseOf(run48)?.losses ?? 0;
    const position = { step, member, round, attempt, queue };
    return {
      ...position,
      losses,
      change: this.#changes,
      atMs: nowMs(),
      isAfterFault: this.aftermath.isActive(operatorAffectingFaults),
    };
  }

  /** Called when a message reaches a queue. `byScript` says that the script which recorded it also published it. */
  sent(text: string, queue: string, byScript: boolean): void {
    const id = messageId(text) ?? '';
    const fields = decodeTaskId(id);
    if (fields === undefined) {
      this.#fail(new Violation('P3', `a message under ${id}, which is no id of ours`));
      return;
    }
    const workflow = this.#byRun48.get(fields.run48);
    this.assert('P3', !byScript || !this.#sentIds.has(id), () => `${id} was sent twice by the deciding script`, {
      SentAgainAfterLoss: (workflow?.losses ?? 0) > 0,
    });
    this.#sentIds.add(id);
    if (workflow === undefined) return;
    workflow.sent.push({ ...this.#sentOf(fields, queue), lossesWhenMade: this.#lossesWhenMade.get(id) });
    if (queue === retryQueue) this.coverage.add(escalated, 'Sent');
    if (!byScript) this.#checkNotSentAfterEnd(workflow, fields);
  }

  /** P6: a message that was withdrawn, or never sent, must not reach a queue after its task has ended. */
  #checkNotSentAfterEnd(workflow: WorkflowCase, { step, member, round }: TaskIdFields): void {
    const { stored, plan, endedAtMs } = workflow;
    if (stored === undefined || stored.head.round !== round) return;
    const at = slotOf(plan, stored.maps, step, member);
    const { nowMs, latencyMs } = this.#context;
    const afterMs = nowMs() - (hasEnded(slotStateAt(stored.slots, at)) ? (endedAtMs.get(at) ?? Infinity) : Infinity);
    const why = (): string => `${step}/${member} reached its queue ${afterMs.toFixed(1)} ms after it had ended`;
    this.assert('P6', afterMs <= 2 * latencyMs, why, { WithdrawnTooLate: this.aftermath.isActive(/^(?!BrokerAway)/) });
  }

  /**
   * P18: checks the `count` of waiting messages against the backpressure limit. `slots` is what operators may know of,
   * and `handedBack` counts the requeues that they may not know of.
   */
  waiting(
    queue: string,
    count: number,
    { slots, handedBack, runs, driven, parked }: Omit<BackpressureInputs, 'recentClaims'> & BackpressureExemptions,
  ): void {
    const { nowMs } = this.#context;
    const sinceMs = nowMs() - paceMs;
    const claimedAtMs = this.#claimedAtMs.get(queue) ?? [];
    const recentClaims = claimedAtMs.length - 1 - claimedAtMs.findLastIndex((atMs) => atMs < sinceMs);
    const max = maxWaiting({ slots, recentClaims, handedBack: 0, runs });
    this.assert('P18', count <= max, () => `${count} messages wait in queue ${queue}, and ${max} may`, {
      HandedBack: count > max && count <= max + handedBack,
      DrivenBesideWindow: count > max && count <= max + driven,
      ParkedBesideWindow: count > max && count <= max + parked,
      // The messages of a deleted Workflow no longer count towards the limit, and are withdrawn a moment later.
      DeletedMessages: this.cases.some(({ deletedAtMs }) => deletedAtMs > sinceMs),
      UnevenAfterFault: this.aftermath.isActive(anyFault),
    });
  }

  logged(fields: object, message: string): void {
    this.#checkNoLeak(`a log line "${message}"`, () => textOf(fields) + message);
  }

  onKubeEvent(event: KubeEventInput): void {
    this.#checkNoLeak(`an event ${event.reason}`, () => event.message);
  }

  /** Called for every write at the API server. */
  onObjectWritten(object: StoredObject, before: StoredObject | undefined, nowMs: number): void {
    this.writes.onChanged(object, before, nowMs);
    if (object.kind === 'Event') this.#checkNoLeak('an event', () => stringifyJson(object));
  }

  /** Checks a status as the API server has it. */
  onStatusWritten(workflow: WorkflowCase, status: { readonly [key: string]: unknown }, showsResults: boolean): void {
    const { result: _result, resultJson: _exact, ...rest } = status;
    workflow.checkpoint = status['checkpoint'] as string | undefined;
    const text = JSON.stringify(showsResults ? rest : status);
    this.#checkNoLeak(`the status of ${workflow.key}`, () => text);
    if (text.length > maxStatusBytes) {
      this.#fail(new Violation('P11', `the status of ${workflow.key} weighs ${text.length} bytes`));
    }
  }

  /**
   * Like the assertion of `Findings`, for checkers that must not throw into the product. The world ends after the
   * current event.
   */
  assert<P extends InvariantName>(invariant: P, holds: boolean, why: () => string, allowed: Allowed<P> = {}): void {
    this.guard(() => this.findings.assert(invariant, holds, why, allowed));
  }

  /** The same for a check that throws. */
  guard(body: () => void): void {
    try {
      body();
    } catch (error) {
      this.#fail(error instanceof Violation ? error : new Violation('P13', (error as Error).stack ?? String(error)));
    }
  }

  fail(violation: Violation): void {
    this.#fail(violation);
  }

  #checkAdvance(change: Change): void {
    const { run, client, request, answer, before, after } = change;
    if (!answer.ok) {
      if (after !== before) throw new Violation('P2', `a refused change (${answer.refusal}) changed the run`);
      return;
    }
    if (before === undefined || after === undefined) throw new Violation('P2', 'a run that is not there was changed');
    this.#checkFence(run, request.fence, client);
    this.findings.assertWith('P2', () => assertSame('P2', 'the revision', after.head.rev, before.head.rev + 1));
    if (request.newRound === undefined) checkOutcomesUnchanged(before, after, discardsOf(request)?.slots);
    const workflow = this.cases.find(({ uid }) => uid === run.uid);
    if (workflow !== undefined) this.#checkWorkflowChange(workflow, change, { before, after });
  }

  #checkWorkflowChange(workflow: WorkflowCase, { number, client, request }: Change, { before, after }: Runs): void {
    workflow.stored = after;
    workflow.recordRetained(request);
    const { nowMs, latencyMs } = this.#context;
    const suspendedAtMs = this.#suspended.get(`${client}/${workflow.uid}`);
    const change = { workflow, request, after, nowMs: nowMs(), latencyMs };
    checkChange({ ...change, before, suspendedAtMs, aftermath: this.aftermath }, this.findings);
    const isFaultFree = !this.aftermath.isActive(anyFault);
    for (const checker of this.#fairness) checker.onRunChanged({ ...change, isFaultFree });
    if (!before.backlogCounts.has(retryQueue) && after.backlogCounts.has(retryQueue))
      this.coverage.add(escalated, 'Held back');
    // A new round begins with its own state slots.
    if (request.newRound === undefined) this.#checkSlots({ workflow, number }, before, after);
  }

  #checkFence({ run48 }: RunKey, used: number, client: string): void {
    const shard = Number.parseInt(run48.slice(0, 2), 16);
    const fence = this.#fences.get(shard) ?? 0;
    if (used < fence) throw new Violation('P9', `fence ${used} decided after ${fence} was taken`);
    const holder = this.#fenceHolders.get(shard) ?? client;
    this.findings.assert('P9', client === holder, () => `${client} decided after ${holder} took over`, {
      // A Redis that has lost its fences restarts its count, and cannot distinguish an old fence from one that it has
      // issued since.
      FenceForgotten: this.#takenSinceLoss?.has(`${client}/${shard}`) === false,
    });
  }

  #checkSlots(
    { workflow, number }: { readonly workflow: WorkflowCase; readonly number: number },
    before: StoredRun,
    after: StoredRun,
  ): void {
    const count = Math.max(before.slots.length, after.slots.length) / slotBytes;
    for (let at = 0; at < count; at += 1) {
      const was = slotStateAt(before.slots, at);
      const is = slotStateAt(after.slots, at);
      if (!hasSameBytes(at, before, after))
        this.#recordAttempt(workflow, at, [readSlot(before.slots, at), readSlot(after.slots, at)]);
      if (was === is) continue;
      this.coverage.add(was, is);
      // If Redis lost an end and it is recorded again, the time of the first one counts.
      if (!hasEnded(is) || workflow.endedAt.has(at)) continue;
      workflow.endedAt.set(at, number);
      workflow.endedAtMs.set(at, this.#context.nowMs());
    }
  }

  #recordAttempt(workflow: WorkflowCase, at: number, [was, is]: readonly [Slot, Slot]): void {
    const { again, stored } = workflow;
    if (is.attempt < was.attempt) throw new Violation('P3', `step ${at}: its attempt went down`);
    if (isInFlight(was.state) && (hasEnded(is.state) || is.attempt > was.attempt))
      this.#results.onRecorded(workflow, attemptKey(stored!.head.round, at, was.attempt));
    if (is.attempt === was.attempt) return;
    const isLost = is.lost > was.lost;
    if (isLost) this.coverage.add(was.state, lostAttempt);
    again.set(attemptKey(stored!.head.round, at, is.attempt), { atMs: this.#context.nowMs(), isLost });
  }

  #checkNoLeak(where: string, textOf: () => string): void {
    this.guard(() =>
      this.findings.assert('P12', !textOf().includes(canary), () => `${where} tells of an argument or result`),
    );
  }

  #fail(violation: Violation): void {
    this.violation ??= violation;
  }
}

function textOf(fields: object): string {
  return Object.values(fields)
    .map((value: unknown) => (value instanceof Error ? `${value.message} ${value.stack ?? ''}` : JSON.stringify(value)))
    .join(' ');
}
