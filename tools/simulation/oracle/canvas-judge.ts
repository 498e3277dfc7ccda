import { decodeTaskId } from '#core/base/task-id.ts';
import { carrierTask, decodeCarrier } from '#core/celery/carrier.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { decodeResultMeta, statusOf } from '#core/celery/result-meta.ts';
import { stepIdOf } from '#core/celery/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { BodyEnd, Called } from '../actors/run-message.ts';
import { anyFault, hindering } from './aftermath.ts';
import { SentTimes } from './sent-times.ts';
import { SmallJudge } from './small-judge.ts';
import { Violation } from './violation.ts';
import type { StoredObject } from '../servers/object-rules.ts';
import type { Surroundings } from '../surroundings.ts';
import type { CanvasCase, Pushed } from '../sent/canvas-case.ts';
import { valueOf } from '../sent/sent-canvas.ts';
import { neverMs, type SentSwarm } from '../sent/sent-swarm.ts';

const ends: ReadonlySet<string | undefined> = new Set(['SUCCESS', 'FAILURE', 'REVOKED']);

const endStates = { SUCCESS: 'Succeeded', FAILURE: 'Failed', REVOKED: 'Cancelled' } as const;

const retryText = '{"exc_type": "Retry", "exc_message": ["again"], "exc_module": "celery.exceptions"}';

/** Faults after which the operator must make a further attempt of a task. */
const losingAttempts = /^(WorkerDies|WorkerHangs|WorkerThoughtDead|MessageVanishes|ResultVanishes|PodDrained)/;
const losingKeys = /^(RunLost|ValuesLost|OutboxLost)/;

/** After the last fault, a canvas that Redis may have lost is waited for so long. */
const patienceMs = 180_000;

/** A world goes on for so long after its last result, so that a second run or a late write is seen. */
const quietMs = 3_000;

/** Holds canvases of a Celery client to P34 to P37. It sees only what client, workers and API server see. */
export class CanvasJudge {
  readonly cases: readonly CanvasCase[];
  readonly small: SmallJudge;
  readonly #times: SentTimes;
  readonly #world: Surroundings;
  readonly #sent: SentSwarm;
  #heardAtMs = 0;

  constructor(world: Surroundings, sent: SentSwarm, cases: readonly CanvasCase[]) {
    this.#world = world;
    this.#sent = sent;
    this.cases = cases;
    this.small = new SmallJudge(world);
    this.#times = new SentTimes(world, cases);
  }

  begin(): void {
    const { api, home, broker, timeline } = this.#world;
    const { onChanged } = api;
    api.onChanged = (type, object, before) => {
      onChanged(type, object, before);
      this.#written(object);
    };
    const { onAnnounced } = home;
    home.onAnnounced = (id, text) => {
      onAnnounced(id, text);
      this.#heardAtMs = timeline.nowMs;
      this.#times.stored(id, text);
      const sent = this.cases.find((each) => each.id === id || each.canvas.tasks.some((task) => task.id === id));
      sent?.heard.set(id, text);
      if (sent?.id === id && this.#faultOfEnd(sent) === undefined)
        sent.endedAtMs = Math.min(sent.endedAtMs, timeline.nowMs);
    };
    for (const redis of [home, broker])
      redis.onLost = () => {
        for (const each of this.cases.filter(({ sentAtMs }) => sentAtMs < Infinity)) {
          each.lossesAtMs.push(timeline.nowMs);
          each.wasUnbegunAtLoss ||= each.pushed.length === 0;
        }
      };
  }

  /** Nothing more is to be waited for. */
  get isOver(): boolean {
    const { timeline } = this.#world;
    const isQuiet = timeline.nowMs - this.#heardAtMs >= quietMs;
    const isEnded = (each: CanvasCase): boolean => this.isGivenUp(each) || this.#faultOf(each) === undefined;
    const isTidy = this.small.left === undefined || timeline.nowMs - this.#heardAtMs > patienceMs;
    return isQuiet && this.cases.every(isEnded) && isTidy;
  }

  isGivenUp(sent: CanvasCase): boolean {
    const { timeline, swarm } = this.#world;
    return sent.mayBeLost && timeline.nowMs > swarm.faultsEndMs + patienceMs;
  }

  /** Whether this run still waits for a cancel that was given up. P34 says whether that may be. */
  goesOn(runUid: string): boolean {
    const sent = this.cases.find(({ pushed }) => pushed.some((each) => each.runUid === runUid));
    return (
      sent !== undefined &&
      sent.fate.isCancelled &&
      this.isGivenUp(sent) &&
      !ends.has(statusOf(sent.heard.get(sent.id) ?? ''))
    );
  }

  /** The body of a task runs. */
  execute({ task: name, args, given, retries }: Called): BodyEnd {
    const sent = this.#caseOf(name);
    const task = sent.canvas.tasks.find((each) => each.task === name)!;
    const isRight = compact(args.join()) === task.args.join();
    this.#world.oracle.hold(
      'P34',
      isRight,
      () => `${name} is called with ${args.join()} and should with ${task.args.join()}`,
    );
    if (given !== undefined) return given;
    if (retries < task.retries) return { end: 'Retries', text: retryText };
    if (name === sent.fate.failing && !sent.asked.has('Retry'))
      return { end: 'Fails', text: `{"exc_type": "ValueError", "exc_message": ["${name}"], "exc_module": "builtins"}` };
    sent.succeeded.add(name);
    return { end: 'Succeeds', text: valueOf(task) };
  }

  /** A message of a task reached its queue. */
  pushed(text: string): void {
    const message = decodeTaskMessage(text);
    const fields = message.ok ? decodeTaskId(stepIdOf(message.value)) : undefined;
    if (!message.ok || fields === undefined) {
      this.#world.oracle.fail(new Violation('P35', `a message that names no step: ${text}`));
      return;
    }
    const { id, headers } = message.value;
    const task = taskCalledBy(message.value);
    const [runUid = ''] = (JSON.parse(headers.get('arpeggio_key') ?? '""') as string).split('/');
    const sent = this.#caseOf(task);
    const pushed = { task, id, runUid, round: fields.round, attempt: fields.attempt, atMs: this.#world.timeline.nowMs };
    this.#judgeRepeat(sent, pushed);
    if (sent.pushed.every((each) => each.task !== task)) this.#times.judge(sent, pushed);
    sent.pushed.push(pushed);
  }

  /** Throws the `Violation` that was found. */
  judgeEnds(): void {
    const { left } = this.small;
    this.small.countFaults();
    this.#world.oracle.findings.hold('P10', left === undefined, () => left ?? '');
    for (const sent of this.cases) {
      const { findings } = this.#world.oracle;
      const hasGivenIds = sent.canvas.tasks.some(({ id }) => id !== undefined);
      const lost = this.#excusesOf(sent);
      const [end, left, ids, object] = [
        this.#faultOfEnd(sent),
        this.#leftOf(sent),
        this.#faultOfIds(sent),
        this.#faultOfObject(sent),
      ];
      findings.hold('P34', end === undefined, () => `${sent.name} ${end ?? ''}`, {
        LostAfterEnd: sent.isToldWithoutResult,
        ...lost,
      });
      findings.hold('P34', left === undefined, () => `${sent.name} ${left ?? ''}`, lost);
      if (hasGivenIds) findings.hold('P36', ids === undefined, () => `${sent.name}: ${ids ?? ''}`, lost);
      findings.hold('P37', object === undefined, () => `${sent.name} ${object ?? ''}`, lost);
      if (this.#isQuickSuccess(sent))
        findings.hold(
          'P37',
          sent.writes === 0,
          () => `${sent.name} succeeded quickly, and caused ${sent.writes} writes`,
        );
    }
  }

  /** A leader that stays writes back the live runs that Redis has lost. */
  #excusesOf({ mayBeLost, wasUnbegunAtLoss, lossesAtMs, fate }: CanvasCase) {
    const { aftermath } = this.#world.oracle;
    const unseating = this.#world.swarm.hasLease
      ? /^(Operator|TwoLeaders|Api|Slow|Request|Answer)/
      : /^(Operator|TwoLeaders)/;
    const mayHaveNewLeader = lossesAtMs.some((atMs) =>
      aftermath.touches(unseating, atMs, aftermath.overAtMs(hindering, atMs)),
    );
    return {
      CanvasLost: mayBeLost && (wasUnbegunAtLoss || mayHaveNewLeader),
      RequestForgotten: mayBeLost && (fate.isCancelled || fate.isRetried || fate.isPromoted),
    };
  }

  #judgeRepeat(sent: CanvasCase, now: Pushed): void {
    const { oracle, swarm } = this.#world;
    const { aftermath } = oracle;
    const { task, runUid, round, attempt } = now;
    const hasLost = sent.lossesAtMs.length > 0 || aftermath.touches(losingKeys, sent.sentAtMs);
    const isSameRun = sent.pushed.every((each) => each.runUid === runUid);
    oracle.hold('P35', isSameRun, () => `${sent.name} has a second run`, { CanvasAgain: sent.lossesAtMs.length > 0 });
    const before = sent.pushed.filter((each) => each.task === task && each.runUid === runUid);
    const isCopy = before.some((each) => each.round === round && each.attempt === attempt);
    oracle.hold('P35', !isCopy, () => `${task} is sent twice`, {
      SentAgainAfterLoss: hasLost,
      SentAgainFromOutbox: swarm.isElsewhere && aftermath.lasts(hindering),
    });
    if (before.length === 0) this.#judgeFirstId(sent, now, hasLost);
    else if (!isCopy) {
      const isRetried = task === sent.fate.failing && sent.asked.has('Retry');
      oracle.hold(
        'P35',
        isRetried || aftermath.touches(losingAttempts, before.at(-1)!.atMs),
        () => `${task} gets a further attempt without a cause`,
        { NewRound: hasLost },
      );
    }
  }

  #judgeFirstId({ canvas }: CanvasCase, { task, id, round, attempt }: Pushed, hasLost: boolean): void {
    const given = canvas.tasks.find((each) => each.task === task)?.id;
    if (given === undefined || round > 0 || attempt > 0) return;
    this.#world.oracle.hold('P36', id === given, () => `the first attempt of ${task} has the id ${id}, not ${given}`, {
      NewRound: hasLost,
    });
  }

  #faultOf(sent: CanvasCase): string | undefined {
    const end = sent.isToldWithoutResult ? undefined : this.#faultOfEnd(sent);
    return end ?? this.#leftOf(sent) ?? this.#faultOfIds(sent) ?? this.#faultOfObject(sent);
  }

  #faultOfEnd({ id, heard, expectedEnd, canvas, fate }: CanvasCase): string | undefined {
    const text = heard.get(id) ?? '';
    const value = { SUCCESS: canvas.value, FAILURE: `"${fate.failing ?? ''}"`, REVOKED: '' }[expectedEnd];
    return isEnd(text, expectedEnd, value)
      ? undefined
      : `should end as ${expectedEnd} ${value}, and its client has: ${text}`;
  }

  /** Either would take a place of `maxRunning` for ever. */
  #leftOf({ id, name }: CanvasCase): string | undefined {
    const { home, broker } = this.#world;
    if (broker.data.canvases.some((text) => text.includes(id)))
      return 'has ended, and its message is still in the queue';
    return home.data.objectless.data.entries.get(name)?.shelf === 'Live'
      ? 'has ended, and still counts as live'
      : undefined;
  }

  #faultOfIds({ canvas, heard, expectedEnd, succeeded }: CanvasCase): string | undefined {
    for (const task of canvas.tasks) {
      if (task.id === undefined) continue;
      const text = heard.get(task.id) ?? '';
      const isSuccess = expectedEnd === 'SUCCESS' || statusOf(text) === 'SUCCESS';
      const isRight = isSuccess
        ? succeeded.has(task.task) && isEnd(text, 'SUCCESS', valueOf(task))
        : ends.has(statusOf(text));
      if (!isRight) return `the id of ${task.task} has not ended as it should: ${text}`;
    }
    return undefined;
  }

  #faultOfObject(sent: CanvasCase): string | undefined {
    const isDue = this.#sent.workflowAfterMs === undefined || sent.fate.isPromoted || sent.expectedEnd === 'FAILURE';
    return isDue && sent.shownAtMs === Infinity ? 'has no Workflow, though it failed or was asked for' : undefined;
  }

  /** Its tasks together took less than `workflowAfter`, however long they waited in their queue. */
  #isQuickSuccess({ id, fate, heard, canvas, sentAtMs, pushed }: CanvasCase): boolean {
    const { swarm, oracle } = this.#world;
    const { workflowAfterMs = 0 } = this.#sent;
    if (fate.isPromoted || fate.failing !== undefined || statusOf(heard.get(id) ?? '') !== 'SUCCESS') return false;
    const longestMs = canvas.tasks.length * (2 * swarm.taskMs + 10 * swarm.latencyMs);
    const isCalm = !oracle.aftermath.touches(anyFault, sentAtMs, (pushed.at(-1)?.atMs ?? sentAtMs) + workflowAfterMs);
    return workflowAfterMs === neverMs || (longestMs < workflowAfterMs && isCalm);
  }

  #written(object: StoredObject): void {
    const { regarding } = object as { readonly regarding?: { readonly name: string } };
    const sent = this.cases.find(({ name }) => name === (regarding ?? object.metadata).name);
    if (sent === undefined) return;
    sent.writes += 1;
    if (object.kind !== 'Workflow' || object.status === undefined) return;
    const { nowMs } = this.#world.timeline;
    sent.shownAtMs = Math.min(sent.shownAtMs, nowMs);
    if ((object.status as WorkflowStatus).state === endStates[sent.expectedEnd])
      sent.endedAtMs = Math.min(sent.endedAtMs, nowMs);
  }

  #caseOf(task: string): CanvasCase {
    const found = this.cases.find(({ canvas }) => canvas.tasks.some((each) => each.task === task));
    if (found === undefined) throw new Error(`nobody sent a task ${task}`);
    return found;
  }
}

/** An errback travels in a carrier. */
function taskCalledBy({ task, argsText }: TaskMessage): string {
  const carrier = task === carrierTask ? decodeCarrier(argsText) : undefined;
  return (carrier?.ok === true ? carrier.value.errbacks[0]?.task : undefined) ?? task;
}

/** A success has exactly this value. An exception contains it. */
function isEnd(text: string, status: string, value: string): boolean {
  const meta = decodeResultMeta(text);
  if (!meta.ok || meta.value.status !== status) return false;
  const result = compact(meta.value.resultText);
  return status === 'SUCCESS' ? result === value : result.includes(value);
}

/** No value of these canvases contains a space. */
function compact(text: string): string {
  return text.replaceAll(' ', '');
}
