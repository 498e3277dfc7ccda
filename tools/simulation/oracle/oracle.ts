// The test oracle of a simulated world. It observes everything that the operators send, store, log or write, at the
// point where it arrives, and checks the invariants immediately. It also records what `judge-run.ts` needs to check
// each run after it has ended.
import { stringifyJson } from '#core/base/json-text.ts';
import { decodeTaskId, type TaskIdFields } from '#core/base/task-id.ts';
import { mergedHeader } from '#core/celery/merged-call.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import type { RestoreRequest } from '#core/workflow/recovery/restore.ts';
import { slotOf } from '#core/workflow/state/layout.ts';
import { hasEnded, isInFlight, readSlot, slotBytes, slotStateAt, type Slot } from '#core/workflow/state/slots.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { parseTag } from '#io/brokers/delivery-tag.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { decodeOutboxEntry } from '#io/brokers/outbox-entry.ts';
import type { BeginResponse, RunKey } from '#io/runs/run-store.ts';
import type { KubeEventInput } from '#io/kube/event-recorder.ts';
import type { StoredObject } from '../servers/object-rules.ts';
import type { StoreWitness } from '../servers/redis-ports.ts';
import { canary } from '../canvas/random-canvas.ts';
import type { Spell } from '../kernel/faults.ts';
import { allQueueNames, retryQueue } from '../queues.ts';
import { Aftermath, anyFault, hindering } from './aftermath.ts';
import type { Allowed } from './allowances.ts';
import { ApiWrites } from './api-writes.ts';
import { Coverage, escalated, lostAttempt } from './coverage.ts';
import { stageOf } from './ended-run.ts';
import { hasSameBytes, judgeEndedSlots } from './ended-slots.ts';
import { Findings } from './findings.ts';
import { judgeChange } from './judge-change.ts';
import type { PromiseName } from './promises.ts';
import { ResultJudge } from './result-judge.ts';
import { same, Violation } from './violation.ts';
import { FairnessChecker } from './turn-judge.ts';
import { maxWaiting, type BackpressureInputs } from './window-size.ts';
import { attemptKey, type Sent, type WorkflowCase } from './workflow-case.ts';

type Change = Parameters<StoreWitness['advanced']>[0];

interface Runs {
  readonly before: StoredRun;
  readonly after: StoredRun;
}

export interface OracleSurroundings {
  /** Virtual time. */
  readonly nowMs: () => number;
  /** The intervals in which faults are active. The list grows while the world runs. */
  readonly spells: readonly Spell[];
  /** Whether Redis has a result under this id now. */
  readonly hasResult: (id: string) => boolean;
  /** The latency of every connection. */
  readonly latencyMs: number;
}

/** The numbers of waiting messages that may exceed the backpressure limit. */
interface Beside {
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
const statusBytes = 64 * 1024;

export class Oracle implements StoreWitness {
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
  readonly #takers = new Map<number, string>();
  /**
   * Which operator took which shard since Redis last lost its fences, as `operator-a/7`. Undefined if it never lost
   * them.
   */
  #takenSinceLoss: Set<string> | undefined;
  readonly #sentIds = new Set<string>();
  readonly #claimedIds = new Set<string>();
  /** By queue: the times at which workers claimed messages. */
  readonly #takenAtMs = new Map<string, number[]>(allQueueNames.map((queue) => [queue, []]));
  /** By operator and run: since when the operator knows that the run is suspended. */
  readonly #suspended = new Map<string, number>();
  readonly #fairness = allQueueNames.map((queue) => new FairnessChecker(queue, this));
  readonly #results: ResultJudge;
  readonly #surroundings: OracleSurroundings;
  #changes = 0;

  constructor(surroundings: OracleSurroundings) {
    this.#surroundings = surroundings;
    this.aftermath = new Aftermath(surroundings.spells, surroundings.nowMs);
    this.#results = new ResultJudge({ ...surroundings, aftermath: this.aftermath, findings: this.findings });
  }

  add(workflow: WorkflowCase): void {
    this.cases.push(workflow);
  }

  /** Called when the Redis of the runs has lost data. That may affect every run that has begun, and the fences. */
  homeLostData(): void {
    for (const uid of this.#keys.keys()) this.runLostData(uid);
    this.#fences.clear();
    this.#takers.clear();
    this.#takenSinceLoss = new Set();
  }

  runLostData(uid: string): void {
    this.cases.find((each) => each.uid === uid)?.recordLoss(this.#surroundings.nowMs());
  }

  caseOf(run48: string): WorkflowCase | undefined {
    return this.#byRun48.get(run48);
  }

  began(uid: string, answer: BeginResponse): void {
    const found = this.cases.find((each) => each.uid === uid);
    if (found === undefined) return;
    if (!answer.ok) {
      found.wasMissed ||= answer.refusal === 'HeadMissing';
      return;
    }
    const { run48 } = answer.run;
    found.stored ??= answer.stored;
    found.begunAtMs = Math.min(found.begunAtMs, this.#surroundings.nowMs());
    this.#byRun48.set(run48, found);
    this.#keys.set(uid, { uid, run48 });
  }

  restored({ uid }: RunKey, { kept }: RestoreRequest, after: StoredRun | undefined): void {
    const found = this.cases.find((each) => each.uid === uid);
    if (found === undefined) return;
    if (found.stored !== undefined && stageOf(found, found.stored) === 'Ended') found.endedBeforeLoss = found.stored;
    // A second leader replaces what the first has restored, and with it all that was computed again since.
    if (found.lossesWhenRestored === found.losses) found.sentBeforeReplaced = found.sent.length;
    found.lossesWhenRestored = found.losses;
    found.wasRestoredAmongLeaders ||= this.aftermath.lasts(/^TwoLeaders/);
    if (after !== undefined) found.restored.push({ ...after, slots: after.slots.slice() });
    found.stored = after;
    for (const [at, text] of kept) if (typeof text === 'string') found.keptEver.set(at, text);
  }

  keyOf(uid: string): RunKey | undefined {
    return this.#keys.get(uid);
  }

  took(shard: number, fence: number, client: string): void {
    this.#takers.set(shard, client);
    this.#takenSinceLoss?.add(`${client}/${shard}`);
    this.check(() => {
      if (fence <= (this.#fences.get(shard) ?? 0)) throw new Violation('P9', `fence ${fence} was given out twice`);
      this.#fences.set(shard, fence);
    });
  }

  advancing(): number {
    this.#changes += 1;
    return this.#changes;
  }

  advanced(change: Change): void {
    this.check(() => this.#judge(change));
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
  observed(operator: string, { uid, suspended }: { readonly uid: string; readonly suspended: boolean }): void {
    const key = `${operator}/${uid}`;
    if (!suspended) this.#suspended.delete(key);
    else if (!this.#suspended.has(key)) this.#suspended.set(key, this.#surroundings.nowMs());
  }

  /** Hooks that are called before a worker claims messages, and for each message that it has claimed. */
  onPoll: () => void = () => undefined;
  onClaimed: (podUid: string, queue: string, isMerged: boolean) => void = () => undefined;

  /**
   * Called when a worker has claimed a message. Only the first claim is recorded, because a task may retry itself under
   * the same id.
   */
  claimed({ text, queue, tag }: Delivery): void {
    this.onClaimed(parseTag(tag)?.podUid ?? '', queue, text.includes(`"${mergedHeader}"`));
    const id = messageId(text) ?? '';
    const fields = decodeTaskId(id);
    this.#takenAtMs.get(queue)?.push(this.#surroundings.nowMs());
    if (fields === undefined || this.#claimedIds.has(id)) return;
    this.#claimedIds.add(id);
    this.#byRun48.get(fields.run48)?.claims.push(this.#sentOf(fields, queue));
  }

  #sentOf({ run48, step, member, round, attempt }: TaskIdFields, queue: string): Sent {
    const { nowMs } = this.#surroundings;
    const losses = this.caseOf(run48)?.losses ?? 0;
    const position = { step, member, round, attempt, queue };
    return { ...position, losses, change: this.#changes, atMs: nowMs(), isHindered: this.aftermath.lasts(hindering) };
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
    this.hold('P3', !byScript || !this.#sentIds.has(id), () => `${id} was sent twice by the deciding script`, {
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
    const { nowMs, latencyMs } = this.#surroundings;
    const afterMs = nowMs() - (hasEnded(slotStateAt(stored.slots, at)) ? (endedAtMs.get(at) ?? Infinity) : Infinity);
    const why = (): string => `${step}/${member} reached its queue ${afterMs.toFixed(1)} ms after it had ended`;
    this.hold('P6', afterMs <= 2 * latencyMs, why, { WithdrawnTooLate: this.aftermath.lasts(/^(?!BrokerAway)/) });
  }

  /**
   * P18: checks the `count` of waiting messages against the backpressure limit. `slots` is what operators may know of,
   * and `handedBack` counts the requeues that they may not know of.
   */
  waiting(
    queue: string,
    count: number,
    { slots, handedBack, runs, driven, parked }: Omit<BackpressureInputs, 'takenLately'> & Beside,
  ): void {
    const { nowMs } = this.#surroundings;
    const sinceMs = nowMs() - paceMs;
    const takenAtMs = this.#takenAtMs.get(queue) ?? [];
    const takenLately = takenAtMs.length - 1 - takenAtMs.findLastIndex((atMs) => atMs < sinceMs);
    const max = maxWaiting({ slots, takenLately, handedBack: 0, runs });
    this.hold('P18', count <= max, () => `${count} messages wait in queue ${queue}, and ${max} may`, {
      HandedBack: count > max && count <= max + handedBack,
      DrivenBesideWindow: count > max && count <= max + driven,
      ParkedBesideWindow: count > max && count <= max + parked,
      // The messages of a deleted Workflow no longer count towards the limit, and are withdrawn a moment later.
      DeletedMessages: this.cases.some(({ deletedAtMs }) => deletedAtMs > sinceMs),
      UnevenAfterFault: this.aftermath.lasts(anyFault),
    });
  }

  logged(fields: object, message: string): void {
    this.#hides(`a log line "${message}"`, () => textOf(fields) + message);
  }

  onKubeEvent(event: KubeEventInput): void {
    this.#hides(`an event ${event.reason}`, () => event.message);
  }

  /** Called for every write at the API server. */
  written(object: StoredObject, before: StoredObject | undefined, nowMs: number): void {
    this.writes.changed(object, before, nowMs);
    if (object.kind === 'Event') this.#hides('an event', () => stringifyJson(object));
  }

  /** Checks a status as the API server has it. */
  shown(workflow: WorkflowCase, status: { readonly [key: string]: unknown }, showsResults: boolean): void {
    const { result: _result, ...rest } = status;
    workflow.checkpoint = status['checkpoint'] as string | undefined;
    const text = JSON.stringify(showsResults ? rest : status);
    this.#hides(`the status of ${workflow.key}`, () => text);
    if (text.length > statusBytes) {
      this.#fail(new Violation('P11', `the status of ${workflow.key} weighs ${text.length} bytes`));
    }
  }

  /**
   * Like the assertion of `Findings`, for checkers that must not throw into the product. The world ends after the
   * current event.
   */
  hold<P extends PromiseName>(promise: P, isKept: boolean, why: () => string, allowed: Allowed<P> = {}): void {
    this.check(() => this.findings.hold(promise, isKept, why, allowed));
  }

  /** The same for a check that throws. */
  check(judge: () => void): void {
    try {
      judge();
    } catch (error) {
      this.#fail(error instanceof Violation ? error : new Violation('P13', (error as Error).stack ?? String(error)));
    }
  }

  fail(violation: Violation): void {
    this.#fail(violation);
  }

  #judge(change: Change): void {
    const { run, client, request, answer, before, after } = change;
    if (!answer.ok) {
      if (after !== before) throw new Violation('P2', `a refused change (${answer.refusal}) changed the run`);
      return;
    }
    if (before === undefined || after === undefined) throw new Violation('P2', 'a run that is not there was changed');
    this.#judgeFence(run, request.fence, client);
    this.findings.holdTo('P2', () => same('P2', 'the revision', after.head.rev, before.head.rev + 1));
    if (request.newRound === undefined) judgeEndedSlots(before, after);
    const workflow = this.cases.find(({ uid }) => uid === run.uid);
    if (workflow !== undefined) this.#judgeOf(workflow, change, { before, after });
  }

  #judgeOf(workflow: WorkflowCase, { number, client, request }: Change, { before, after }: Runs): void {
    workflow.stored = after;
    workflow.recordRetained(request);
    const { nowMs, latencyMs } = this.#surroundings;
    const suspendedAtMs = this.#suspended.get(`${client}/${workflow.uid}`);
    const change = { workflow, request, after, nowMs: nowMs(), latencyMs };
    judgeChange({ ...change, before, suspendedAtMs, aftermath: this.aftermath }, this.findings);
    const isCalm = !this.aftermath.lasts(anyFault);
    for (const checker of this.#fairness) checker.took({ ...change, isCalm });
    if (!before.backlogCounts.has(retryQueue) && after.backlogCounts.has(retryQueue)) this.coverage.add(escalated, 'Held back');
    // A new round begins with its own state slots.
    if (request.newRound === undefined) this.#judgeSlots({ workflow, number }, before, after);
  }

  #judgeFence({ run48 }: RunKey, used: number, client: string): void {
    const shard = Number.parseInt(run48.slice(0, 2), 16);
    const fence = this.#fences.get(shard) ?? 0;
    if (used < fence) throw new Violation('P9', `fence ${used} decided after ${fence} was taken`);
    const taker = this.#takers.get(shard) ?? client;
    this.findings.hold('P9', client === taker, () => `${client} decided after ${taker} took over`, {
      // A Redis that has lost its fences restarts its count, and cannot distinguish an old fence from one that it has
      // issued since.
      FenceForgotten: this.#takenSinceLoss?.has(`${client}/${shard}`) === false,
    });
  }

  #judgeSlots(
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
      workflow.endedAtMs.set(at, this.#surroundings.nowMs());
    }
  }

  #recordAttempt(workflow: WorkflowCase, at: number, [was, is]: readonly [Slot, Slot]): void {
    const { again, stored } = workflow;
    if (is.attempt < was.attempt) throw new Violation('P3', `step ${at}: its attempt went down`);
    if (isInFlight(was.state) && (hasEnded(is.state) || is.attempt > was.attempt))
      this.#results.recorded(workflow, attemptKey(stored!.head.round, at, was.attempt));
    if (is.attempt === was.attempt) return;
    const isLost = is.lost > was.lost;
    if (isLost) this.coverage.add(was.state, lostAttempt);
    again.set(attemptKey(stored!.head.round, at, is.attempt), { atMs: this.#surroundings.nowMs(), isLost });
  }

  #hides(where: string, textOf: () => string): void {
    this.check(() =>
      this.findings.hold('P12', !textOf().includes(canary), () => `${where} tells of an argument or result`),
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
