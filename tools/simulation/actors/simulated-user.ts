import type { WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import { resources, collectionPath, objectPath } from '#io/kube/resource.ts';
import type { Canvas } from '../canvas/canvas.ts';
import { withRandomLimits } from '../canvas/random-limits.ts';
import { randomCanvas } from '../canvas/random-canvas.ts';
import { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { stageOf } from '../oracle/ended-runs/ended-run.ts';
import { PermitChecker } from '../oracle/runs/permit-checker.ts';
import { WorkflowCase } from '../oracle/workflow-case.ts';
import { queuesOf } from '../pools/queue-weights.ts';
import { defaultQueueName } from '../queue-names.ts';
import { namespace, type WorldContext } from '../world-context.ts';
import { withCache, withShiftedLists } from '../canvas/random-cache.ts';
import { withRandomLoops } from '../canvas/random-loops.ts';
import { SignalSender } from './signal-sender.ts';
import type { WorkerFleet } from './worker-fleet.ts';

/**
 * A simulated user. At random times it submits, cancels, suspends, retries, deletes and recreates Workflows, and it
 * passes every status that it sees to the oracle.
 */
export class SimulatedUser {
  readonly actor = new Actor('user');
  readonly #world: WorldContext;
  readonly #fleet: WorkerFleet;
  readonly #chance: SeededRandom;
  readonly #signals: SignalSender;
  #pendingActions = 0;
  #sharedCanvas: Canvas | undefined;

  constructor(world: WorldContext, fleet: WorkerFleet) {
    this.#world = world;
    this.#fleet = fleet;
    this.#chance = world.chance.split('user');
    this.#signals = new SignalSender(world, this.actor);
  }

  get isDone(): boolean {
    return this.#pendingActions === 0;
  }

  begin(canvases?: readonly Canvas[]): void {
    const { swarm, timeline, api } = this.#world;
    const all = canvases ?? Array.from({ length: swarm.workflows }, (_, i) => this.#canvas(i));
    const permits =
      swarm.maxRunning === undefined ? undefined : new PermitChecker(this.#world, this.#fleet, swarm.maxRunning);
    api.onChanged = (type, object, before) => {
      if (object.kind === 'Workflow') permits?.onWorkflowWritten(type, object);
      this.#world.oracle.onObjectWritten(object, before, timeline.nowMs);
      if (object.kind === 'Workflow') this.#read(type, object as unknown as WorkflowObject);
    };
    all.forEach((canvas, i) => {
      this.#pendingActions += 1;
      const atMs = this.#firstSubmitAtMs + (i === 0 ? 1 : this.#chance.between(1, 2_000));
      timeline.at(atMs, this.actor, `submits w${i}`, () => this.#submit(`w${i}`, canvas));
    });
  }

  /** The first applied Workflow comes before its release, as when a tool sorts its objects by kind. */
  get #firstSubmitAtMs(): number {
    const { rolloutAtMs = 0, appliedReleasesAtMs: [releasedAtMs] = [] } = this.#world.swarm.pool ?? {};
    return releasedAtMs === undefined ? rolloutAtMs : releasedAtMs - 500;
  }

  #canvas(nth: number): Canvas {
    if (this.#world.swarm.isCached !== true) return this.#newCanvas(nth);
    this.#sharedCanvas ??= withCache(this.#chance, this.#newCanvas(nth));
    return withShiftedLists(this.#sharedCanvas, nth);
  }

  #newCanvas(nth: number): Canvas {
    const { crowd, size, isBounded = false, isComposed = false } = this.#world.swarm;
    const priority = crowd?.[nth];
    const canvas = randomCanvas(this.#chance, priority === undefined ? size : { ...size, priority });
    const limited = isBounded ? withRandomLimits(this.#chance, canvas) : canvas;
    return isComposed ? withRandomLoops(this.#chance, limited) : limited;
  }

  #submit(name: string, canvas: Canvas): void {
    const { api, oracle, swarm, timeline } = this.#world;
    const deadlineMs = this.#chance.happens(swarm.deadlines) ? this.#chance.between(10, 20 * swarm.taskMs + 50) : 0;
    const queue = this.#queueOf(name);
    const more = queue === defaultQueueName ? {} : { defaultQueue: queue };
    const cache = this.#cacheFields();
    const workflow = new WorkflowCase(canvas, {
      ...(deadlineMs === 0 ? {} : { deadline: `${deadlineMs}ms` }),
      ...more,
      ...cache,
      ...this.#limitFields(),
    });
    workflow.noCache = 'noCache' in cache;
    workflow.queue = queue;
    workflow.virtualMsOf = (redisMs) => this.#world.timeline.virtualMsOf(redisMs);
    if (deadlineMs > 0) workflow.deadlineMs = deadlineMs;
    const { group, version, kind } = resources.workflows;
    const body = `{"apiVersion":"${group}/${version}","kind":"${kind}","metadata":${this.#metadataOf(name)},"spec":${workflow.spec}}`;
    workflow.key = `${namespace}/${name}`;
    oracle.add(workflow);
    const response = api.handle({ method: 'POST', path: collectionPath(resources.workflows, namespace), body });
    if (response.status !== 201) throw new Error(`the Workflow was refused: ${response.body}`);
    timeline.trace('user', () => `${name}: ${workflow.spec}`);
    this.#pendingActions -= 1;
    if (this.#chance.happens(swarm.deletes)) this.#deleteLater(name, workflow);
    if (this.#chance.happens(swarm.cancels)) this.#cancelLater(workflow);
    if (!this.#chance.happens(swarm.suspends)) return;
    this.#editLater(workflow, 'suspends', { suspend: true }, () => {
      workflow.resumedAtMs = Infinity;
      this.#editLater(workflow, 'resumes', { suspend: false }, () => (workflow.resumedAtMs = timeline.nowMs));
    });
  }

  #metadataOf(name: string): string {
    const managedFields = this.#world.swarm.pool?.appliedReleasesAtMs && [{ manager: 'kubectl' }];
    return JSON.stringify({ name, managedFields });
  }

  #limitFields(): object {
    const { maxRunning } = this.#world.swarm;
    if (maxRunning === undefined) return {};
    const overlap = this.#chance.pickWeighted({ Wait: 6, Skip: 1, Replace: 1 });
    return { limit: { name: 'shared', maxRunning, overlap } };
  }

  #cacheFields(): object {
    return this.#world.swarm.isCached === true && this.#chance.happens(0.15) ? { noCache: true } : {};
  }

  /** If a pool has several queues, Workflows are assigned to them round-robin. */
  #queueOf(name: string): string {
    const queues = [...queuesOf(this.#world.swarm.pool ?? {}).keys()];
    return queues[Number(name.slice(1)) % queues.length] ?? defaultQueueName;
  }

  #cancelLater(workflow: WorkflowCase): void {
    this.#editLater(workflow, 'cancels', { cancel: true }, () => {
      workflow.cancelRequestedAtMs = this.#world.timeline.nowMs;
    });
  }

  /** Patches the spec after a random delay. */
  #editLater(workflow: WorkflowCase, what: string, spec: object, then: () => void = () => undefined): void {
    const { timeline, swarm } = this.#world;
    const name = workflow.key.slice(namespace.length + 1);
    this.#pendingActions += 1;
    const afterMs = this.#chance.next() * swarm.taskMs * 6 + this.#chance.between(0, 50);
    timeline.in(afterMs, this.actor, `${what} ${name}`, () => {
      this.#pendingActions -= 1;
      this.#edit(workflow, spec);
      then();
    });
  }

  #edit(workflow: WorkflowCase, spec: object): void {
    if (workflow.isDeleted) return;
    const name = workflow.key.slice(namespace.length + 1);
    const body = JSON.stringify({ spec });
    const path = objectPath(resources.workflows, { namespace, name });
    const response = this.#world.api.handle({
      method: 'PATCH',
      path,
      body,
      contentType: 'application/merge-patch+json',
    });
    // A Workflow that has succeeded stays so, even if a retry is requested.
    if (!('retryFailed' in spec) || response.status !== 200 || workflow.finished?.state === 'Succeeded') return;
    // From now on, an end counts only if its status has observed this generation.
    workflow.retriedAtGeneration = (JSON.parse(response.body) as WorkflowObject).metadata.generation;
    workflow.finished = undefined;
  }

  /** Called when a Workflow has not succeeded. With some probability, the user sets `retryFailed`. */
  #maybeRetry(workflow: WorkflowCase): void {
    const { swarm } = this.#world;
    if (workflow.isDeleted || !this.#chance.happens(swarm.retries) || workflow.retryFailed >= 3) return;
    workflow.retryFailed += this.#chance.between(1, 2);
    const again = { retryFailed: workflow.retryFailed, cancel: null, deadline: null };
    this.#editLater(workflow, 'retries', again, () => {
      workflow.cancelRequestedAtMs = Infinity;
      // Sometimes the user requests another retry, while the first one runs or after it has succeeded.
      if (!this.#chance.happens(0.3)) return;
      workflow.retryFailed += 1;
      this.#editLater(workflow, 'retries', { retryFailed: workflow.retryFailed });
    });
  }

  #deleteLater(name: string, workflow: WorkflowCase): void {
    const { timeline, swarm, api } = this.#world;
    this.#pendingActions += 1;
    const afterMs = this.#chance.next() * swarm.taskMs * 6 + this.#chance.between(0, 50);
    timeline.in(afterMs, this.actor, `deletes ${name}`, () => {
      workflow.deletedAtMs = timeline.nowMs;
      api.handle({ method: 'DELETE', path: objectPath(resources.workflows, { namespace, name }) });
      this.#pendingActions -= 1;
      if (!this.#chance.happens(0.6)) return;
      this.#pendingActions += 1;
      timeline.in(this.#chance.between(0, 500), this.actor, `creates ${name} again`, () =>
        this.#submit(name, this.#canvas(0)),
      );
    });
  }

  #read(type: string, object: WorkflowObject): void {
    const { oracle, swarm } = this.#world;
    const { name, uid } = object.metadata;
    const workflow =
      oracle.cases.find((each) => each.uid === uid) ??
      oracle.cases.findLast((each) => each.uid === '' && each.key === `${namespace}/${name}`);
    if (workflow === undefined) return;
    workflow.uid = uid;
    if (type === 'DELETED' || object.status === undefined) return;
    oracle.onStatusWritten(workflow, object.status, swarm.showResults);
    this.#recordStatus(workflow, object.status);
    this.#signals.onStatus(workflow, object.status.waitingFor ?? [], () => this.#chance.between(0, 4_000));
  }

  #recordStatus(workflow: WorkflowCase, status: NonNullable<WorkflowObject['status']>): void {
    const { timeline } = this.#world;
    const { finishedAt, state = '', progress, observedGeneration = 0 } = status;
    timeline.trace('user', () => `sees ${workflow.key}: ${state} ${progress ?? ''}`);
    const isUpToDate = state === 'Succeeded' || observedGeneration >= workflow.retriedAtGeneration;
    if (finishedAt === undefined || !isUpToDate) workflow.finished = undefined;
    else if (workflow.finished === undefined) {
      workflow.finished = { state, atMs: timeline.nowMs, losses: workflow.losses };
      recordEnd(workflow);
      if (state !== 'Succeeded' && state !== 'Skipped') this.#maybeRetry(workflow);
    }
  }
}

/**
 * Remembers the stored run at the time of its end. If a further round is cancelled before it begins, the status shows
 * the same end again, and the first record remains valid.
 */
function recordEnd(workflow: WorkflowCase): void {
  const { stored, storedAtEnd } = workflow;
  const isEnd = stored !== undefined && stageOf(workflow, stored) === 'Ended';
  if (storedAtEnd === undefined || isEnd) workflow.storedAtEnd = stored;
}

interface WorkflowObject {
  readonly metadata: { readonly name: string; readonly uid: string; readonly generation: number };
  readonly status?: {
    readonly state?: string;
    readonly observedGeneration?: number;
    readonly finishedAt?: string;
    readonly progress?: string;
    readonly waitingFor?: readonly WaitingFor[];
    readonly [key: string]: unknown;
  };
}
