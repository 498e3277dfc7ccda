// Manages all workers of a simulated world. It starts their processes, decides how the body of each task ends, and does
// what the cluster would do when a worker dies.
import { fail, ok } from '#core/base/result.ts';
import type { WorkerEnd } from '#io/brokers/broker.ts';
import type { TaskHolders } from '#io/brokers/task-holders.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { elements } from '#core/base/json-span.ts';
import { starmapTask } from '#core/celery/map-call.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Task } from '../canvas/canvas.ts';
import { canary } from '../canvas/random-canvas.ts';
import { retryQueue, defaultQueueName } from '../queue-names.ts';
import type { WorldContext } from '../world-context.ts';
import { PoisonChecker } from '../oracle/workers/poison-checker.ts';
import { checkRefusal } from '../oracle/workers/check-refusal.ts';
import type { Execution } from '../oracle/workflow-case.ts';
import type { TaskOutcome, TaskInvocation } from './run-message.ts';
import { SimulatedWorker } from './simulated-worker.ts';
import type { KeyedQueueHooks, SentCanvasHooks, WorkerSettings } from './worker-context.ts';

type AttemptPosition = Pick<Execution, 'round' | 'step' | 'member' | 'attempt'>;

/** How long after its drain timeout a worker is killed. */
const killDelayMs = 500;

/** Manages the pods in which workers run. */
export interface PodOwner {
  /** Called when the worker process has exited. */
  ended(worker: SimulatedWorker): void;
  /** Declares the pod dead, although its worker is alive. */
  lose(podUid: string): void;
  /**
   * Whether the pod was asked to stop, or its object is deleted. If absent, pods disappear only together with their
   * workers.
   */
  isRemoved?(podUid: string): boolean;
}

/** The pod of a worker, its queues and its capacity. */
type WorkerPlacement = Pick<WorkerSettings, 'podUid' | 'queues' | 'slots' | 'prefetch' | 'isOld'>;

export class WorkerFleet {
  /** Set in a world whose canvases come from a Celery client. */
  sent: SentCanvasHooks | undefined;
  /** Set in a world with a keyed queue. */
  keys: KeyedQueueHooks | undefined;
  readonly #world: WorldContext;
  readonly #chance: SeededRandom;
  readonly #actor = new Actor('cluster');
  #workers: SimulatedWorker[] = [];
  readonly #deaths: PoisonChecker;
  /** Whether a task is greedy (runs its worker out of memory), by its position in the canvas. */
  readonly #greedy = new Map<string, boolean>();
  /** The deleted pods and how each ended, as reported to the broker. */
  readonly #deletedPods = new Map<string, WorkerEnd>();
  #pods = 0;
  #executions = 0;
  #started = 0;

  constructor(world: WorldContext) {
    this.#world = world;
    this.#chance = world.chance.split('workers');
    this.#deaths = new PoisonChecker(world);
  }

  /** The tags of the unfinished tasks that live workers hold. */
  get workingTags(): ReadonlySet<string> {
    return new Set(this.#workers.flatMap(({ workingTags }) => [...workingTags]));
  }

  get workers(): readonly SimulatedWorker[] {
    return this.#workers;
  }

  start(): void {
    const { pool, workers, escalation } = this.#world.swarm;
    if (pool !== undefined) return;
    for (let i = 0; i < workers; i += 1) this.#startPod(defaultQueueName);
    for (let i = 0; i < (escalation?.workers ?? 0); i += 1) this.#startPod(retryQueue);
  }

  /**
   * Called when a message enters a queue. Wakes the workers, and may inject a fault that deletes or duplicates the
   * message.
   */
  pushed(message: string, queue: string): void {
    const { faults, timeline, broker } = this.#world;
    for (const worker of this.#workers) worker.wakeUp();
    const vanishes = faults.maybeInject('MessageVanishes', 'queue');
    if (vanishes !== undefined) {
      const ids = new Set([messageId(message) ?? '']);
      timeline.in(faults.duration(vanishes, 0, 1_000), broker.actor, 'a message vanishes', () => {
        broker.change(({ broker: queues }) => queues.vanish(queue, ids));
      });
    }
    const repeated = faults.maybeInject('MessageRepeated', 'queue');
    if (repeated !== undefined) {
      timeline.in(faults.duration(repeated, 0, 1_000), broker.actor, 'a message is repeated', () => {
        broker.change(({ broker: queues }) => void queues.publish([{ queue, priority: 0, text: message }]));
      });
    }
  }

  /**
   * Called after the broker has lost data. Each live worker makes sure that its incarnation number is not reused, and
   * the cluster reports the deleted pods again.
   */
  restoreRegistrations(): void {
    const { broker } = this.#world;
    for (const { settings, n } of this.#workers) {
      broker.change(({ broker: queues }) => {
        for (let known = queues.begin(settings.podUid); known < n; known += 1) queues.begin(settings.podUid);
      });
    }
    for (const [podUid, end] of this.#deletedPods)
      broker.change(({ broker: queues }) => void queues.retire(podUid, end));
  }

  /** Kills the workers that hang, so that all tasks end from now on. */
  killHungWorkers(): void {
    for (const worker of [...this.#workers]) if (worker.isHung) worker.kill();
  }

  /** The number of slots for a queue, as far as the operator knows. */
  capacityOf(queue: string): number | undefined {
    if (!this.#world.swarm.knowsSlots) return undefined;
    const serving = this.#workers.filter(({ settings }) => settings.queues.includes(queue));
    return serving.reduce((sum, { settings }) => sum + settings.slots, 0);
  }

  /**
   * Asks one worker to stop, as a node drain or a rollout does. It is killed after its grace period, and another pod
   * replaces it.
   */
  drain(which: number, graceMs: number): void {
    const { timeline } = this.#world;
    const worker = this.#workers[which % Math.max(1, this.#workers.length)];
    if (worker === undefined || worker.isDraining) return;
    timeline.trace('fate', () => `${worker.settings.podUid} is asked to go`);
    worker.drain(graceMs, () => undefined);
    timeline.in(graceMs + killDelayMs, this.#actor, `the grace of ${worker.settings.podUid} is over`, () =>
      worker.kill(),
    );
  }

  /** Asks all workers to stop these tasks, and not to start them. */
  revoke(ids: ReadonlySet<string>): void {
    for (const worker of this.#workers) worker.revoke(ids);
  }

  /** Simulates remote control: each live worker replies with the tasks that it holds, and its uptime. */
  ask(ids: ReadonlySet<string>): TaskHolders {
    const held = this.#workers.flatMap((worker) => worker.heldIds.map((id) => [id, worker.actor.name] as const));
    const uptimes = this.#workers.map((worker) => [worker.actor.name, worker.uptimeMs] as const);
    const workers = uptimes.length === 0 ? fail('no worker hears remote control') : ok(new Map(uptimes));
    return { holders: new Map(held.filter(([id]) => ids.has(id))), workers };
  }

  #startPod(queue: string, podUid = `pod-${(this.#pods += 1)}`): void {
    const { prefetch, slots } = this.#world.swarm;
    this.startWorker(
      { podUid, slots, prefetch: Math.max(slots, prefetch), queues: [queue] },
      {
        ended: (dead) => this.#replace(dead),
        lose: (uid) => this.#retireLater(uid, 100, 'Stopped'),
      },
    );
  }

  /** Starts a worker process in a pod. `owner` is notified when it exits or is declared dead. */
  startWorker(placement: WorkerPlacement, owner: PodOwner): SimulatedWorker {
    const { timeline, faults, swarm, broker, home, values } = this.#world;
    const { podUid, queues } = placement;
    const { slowness = 1, pausedUntilMs = 0 } = (queues.includes(retryQueue) ? swarm.escalation : undefined) ?? {};
    const taskMs = swarm.taskMs * slowness;
    const worker = new SimulatedWorker(
      { ...placement, taskMs, pausedUntilMs, reportsStarted: swarm.reportsStarted, isCelery: swarm.isCelery },
      {
        timeline,
        faults,
        broker,
        results: home,
        values,
        latencyMs: swarm.latencyMs,
        chance: this.#chance.split(`${podUid}/${(this.#started += 1)}`),
        witness: undefined,
        keys: this.keys,
        sent: this.sent,
        oneTripSteps: swarm.sent?.oneTripSteps ?? 0,
        onPoll: () => this.#world.oracle.onPoll(),
        claimed: (delivery) => this.#world.oracle.claimed(delivery),
        execute: (called) => this.#executeAny(called),
        hasFailed: (id) => this.sent?.hasFailed(id) ?? this.#hasFailed(id),
        isGreedy: (id) => this.#isGreedy(id),
        onBegin: (text, { message, given, isMerged = false, isRefused = false }) => {
          checkRefusal(this.#world, message.task, isRefused);
          if (!isRefused && !isMerged) this.#deaths.check(text, given !== undefined);
        },
        onViolation: (violation) => this.#world.oracle.fail(violation),
        died: (dead) => {
          this.#workers = this.#workers.filter((each) => each !== dead);
          const isRemoved = (): boolean => owner.isRemoved?.(podUid) === true;
          this.#deaths.ended(dead.unfinishedTexts, dead.isDraining ? 'Asked' : 'Died', isRemoved);
          this.#deaths.endedBeforeAck(dead.unacknowledgedTexts);
          owner.ended(dead);
        },
        onDeclaredDead: (living) => owner.lose(living.settings.podUid),
      },
    );
    this.#workers.push(worker);
    worker.start();
    return worker;
  }

  #replace({ settings: { podUid, queues }, isDraining }: SimulatedWorker): void {
    const [queue = defaultQueueName] = queues;
    // Either the container restarts in its pod, or another pod replaces it and the cluster reports this one as deleted.
    const isSamePod = this.#chance.happens(0.5) && !isDraining;
    if (!isSamePod) this.#retireLater(podUid, 1_000, isDraining ? 'Stopped' : 'Died');
    this.#world.timeline.in(this.#chance.between(50, 3_000), this.#actor, 'a worker starts', () => {
      if (isSamePod) this.#startPod(queue, podUid);
      else this.#startPod(queue);
    });
  }

  #retireLater(podUid: string, minMs: number, end: WorkerEnd): void {
    const { timeline, broker } = this.#world;
    timeline.in(minMs + this.#chance.between(0, 5_000), this.#actor, `${podUid} is gone`, () => {
      if (!broker.isUp) {
        this.#retireLater(podUid, minMs, end);
        return;
      }
      if (!this.#workers.some(({ settings }) => settings.podUid === podUid)) this.#deletedPods.set(podUid, end);
      broker.change(({ broker: queues }) => void queues.retire(podUid, end));
    });
  }

  /** Decided once for each position in a canvas, so that all attempts of a task behave the same. */
  #isGreedy(id: string): boolean {
    const { faults } = this.#world;
    if (faults.strengthOf('TaskGreedy') === 0) return false;
    const { run48, step, member } = decodeTaskId(id) ?? {};
    const position = run48 === undefined && this.keys !== undefined ? id : `${run48}.${step}.${member}`;
    const known = this.#greedy.get(position);
    const isGreedy = known ?? faults.maybeInject('TaskGreedy', position) !== undefined;
    this.#greedy.set(position, isGreedy);
    return isGreedy;
  }

  #hasFailed(id: string): boolean {
    const wanted = positionText(decodeTaskId(id));
    const { cases } = this.#world.oracle;
    return cases.some(({ executions }) => executions.some((each) => !each.succeeded && positionText(each) === wanted));
  }

  #executeAny(called: TaskInvocation): TaskOutcome {
    const { home, faults, timeline } = this.#world;
    const end = this.sent?.execute(called) ?? this.#execute(called);
    const vanishes = faults.maybeInject('ResultVanishes', 'results');
    if (vanishes !== undefined) {
      timeline.in(faults.duration(vanishes, 0, 3_000), home.actor, 'a result vanishes', () => {
        home.change(({ results }) => results.deleteLatest());
      });
    }
    return end;
  }

  #execute({ run48, key, retries, isTooLong, given, ...called }: TaskInvocation): TaskOutcome {
    const { oracle, timeline } = this.#world;
    const uid = key.slice(0, key.indexOf('/'));
    const workflow = oracle.cases.find((each) => each.uid === uid);
    const task = workflow?.tasks.get(called.task);
    if (workflow === undefined || task === undefined) throw new Error(`nobody wrote a task ${called.task}`);
    const { end, text } = given ?? this.#endOf(task, { ...called, retries, isTooLong });
    workflow.executions.push({ ...called, succeeded: end === 'Succeeds', text: end === 'Retries' ? '' : text });
    timeline.trace('task', () => `${called.task} of ${workflow.key} ${end.toLowerCase()} (${run48})`);
    return { end, text };
  }

  #endOf(task: Task, called: Omit<TaskInvocation, 'run48' | 'key'>): TaskOutcome {
    const { retries, isTooLong, chunk } = called;
    const { result, ownRetries = 0 } = task;
    const nth = (this.#executions += 1);
    if (isTooLong)
      return { end: 'Fails', text: exceptionText('billiard.exceptions', 'TimeLimitExceeded', String(nth)) };
    if (retries < ownRetries)
      return { end: 'Retries', text: exceptionText('celery.exceptions', 'Retry', String(retries)) };
    const failure = exceptionText('builtins', 'ValueError', `"${task.task}", ${nth}, NaN, 1.0`);
    if (fails(task, called)) return { end: 'Fails', text: failure };
    if (task.batched !== undefined) return { end: 'Succeeds', text: batchText(task, called, nth) };
    // Each execution returns a different value, so that the checkers can verify that later steps get the recorded one.
    if (chunk === undefined) return { end: 'Succeeds', text: `[${result}, "${canary}-${nth}"]` };
    if (chunk.by === starmapTask && chunk.items.some((item) => elements(item) === undefined))
      return { end: 'Fails', text: failure };
    return {
      end: 'Succeeds',
      text: `[${chunk.items.map((_, i) => `[${result}, "${canary}-${nth}.${i}"]`).join(', ')}]`,
    };
  }
}

function fails({ outcomes, failsEvery = 1 }: Task, { round, attempt, member }: AttemptPosition): boolean {
  return outcomes[Math.min(round + attempt, outcomes.length - 1)] === 'fails' && member % failsEvery === 0;
}

function batchText(
  { result, batched }: Task,
  { args: [items = ''] }: Pick<TaskInvocation, 'args'>,
  nth: number,
): string {
  const length = (elements(items)?.length ?? 0) + Number(batched === 'TooLong');
  const results = Array.from({ length }, (_, i) => `[${result}, "${canary}-${nth}.${i}"]`);
  return batched === 'NoList' ? `"${canary}"` : `[${results.join(', ')}]`;
}

function positionText(position: AttemptPosition | undefined): string {
  return [position?.round, position?.step, position?.member, position?.attempt].join('/');
}

function exceptionText(module: string, type: string, message: string): string {
  return `{"exc_type": "${type}", "exc_message": [${message}], "exc_module": "${module}"}`;
}
