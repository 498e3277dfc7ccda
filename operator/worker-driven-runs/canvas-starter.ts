// Starts the small canvases that the operator takes from a queue, where possible as worker-driven runs, whose workers
// send each next step. It acts as their sender: it adds the record in Redis, and then publishes the first messages.
// After a crash in between, the operator's periodic check finds the messages missing and the engine publishes them.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { errorText } from '#core/base/error-text.ts';
import { run48Of } from '#core/base/task-id.ts';
import type { TaskElement } from '#core/runs/canvas/element.ts';
import { tasksIn } from '#core/runs/canvas/traverse-elements.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { backlogQueueOf } from '#core/runs/worker-driven/audit-verdict.ts';
import { chooseDriver, type Driver } from '#core/runs/worker-driven/choose-driver.ts';
import type { WorkerDrivenQueue } from '#core/runs/worker-driven/direct-rule.ts';
import { nativeRunOf } from '#core/runs/worker-driven/native-messages.ts';
import type { RecordMeta } from '#core/runs/worker-driven/run-record.ts';
import type { OutboxEntry } from '#io/brokers/outbox-entry.ts';
import type { AddVerdict, BacklogEntry, NewRecord } from '#io/worker-driven-runs/record-store.ts';
import { ignoresResult } from '../canvas-intake/canvas-workflow.ts';
import type { SmallCanvas } from '../canvas-intake/read-canvas.ts';
import type { AddOutcome } from '../canvas-runs/new-run.ts';
import { NamespaceRoutes, type RouteToQueue } from '../controllers/workflow/workflow-router.ts';
import { settingsOf } from '../controllers/workflow/workflow-settings.ts';
import { usableQueuesOf } from '../observed/task-queues.ts';
import { RunTrace } from '../engine/run/run-trace.ts';
import { allowsWorkerDriver, workerDrivenQueuesOf } from './worker-driven-queues.ts';
import type { RunAudit } from './run-audit.ts';

export interface QueuedCanvas {
  readonly queue: TaskQueue;
  /** The run that the canvas would have in the engine. */
  readonly run: StoredCanvasRun;
  readonly small: SmallCanvas;
  readonly isEngineFull: boolean;
  /** Gives the run to the engine. */
  readonly addToEngine: () => Promise<AddOutcome>;
}

/** Undefined if the caller must give the canvas to the engine. */
type StartOutcome = AddOutcome | undefined;

const outcomes: Record<AddVerdict, StartOutcome> = { Added: 'Added', Taken: 'NameTaken', Refused: undefined };

interface Routes {
  readonly table: NamespaceRoutes;
  readonly driven: ReadonlyMap<string, WorkerDrivenQueue>;
}

export class CanvasStarter {
  readonly #audit: RunAudit;
  /**
   * The first messages that are published in the same tick, batched by queue, so that a refusal affects no other queue.
   */
  readonly #batches = new Map<string, { readonly entries: OutboxEntry[]; readonly sent: Promise<void> }>();
  #routes: Routes | undefined;

  constructor(audit: RunAudit) {
    this.#audit = audit;
  }

  /** Call it when a TaskQueue or a WorkerPool of the namespace has changed. */
  reroute(): void {
    this.#routes = undefined;
  }

  async start(canvas: QueuedCanvas): Promise<StartOutcome> {
    const { queue, run, small } = canvas;
    const spec = run.spec as WorkflowSpec;
    const { driven } = this.#currentRoutes();
    const routeOf = (task: TaskElement) => {
      const { name = '', queueName = '' } = this.#routeOf(task, spec)?.queue ?? {};
      const found = driven.get(name);
      return found && { ...found, queue: queueName };
    };
    const facts = { bytes: small.bytes, settings: spec, nowMs: this.#clusterNowMs(), routeOf };
    const driver = allowsWorkerDriver(queue) ? chooseDriver(small.canvas, facts) : undefined;
    return driver?.driver === 'Workers' ? this.#startOnWorkers(canvas, driver) : this.#admitOrDefer(canvas);
  }

  async #startOnWorkers(canvas: QueuedCanvas, driver: Extract<Driver, { driver: 'Workers' }>): Promise<StartOutcome> {
    const { run, small } = canvas;
    const { connection, engine, store } = this.#audit.scope;
    const { uid } = run.metadata;
    const { drafts, chords, ...meta } = nativeRunOf({
      ...driver,
      ...small,
      uid,
      readsResult: !ignoresResult(run),
      servesHighestFirst: connection.broker.traits.servesHighestFirst,
      nowMs: this.#clusterNowMs(),
      newId: engine.ports.newTag,
      origin: 'arpeggio',
      trace: engine.ports.tracing && RunTrace.of(settingsOf(run), run48Of(uid), engine.ports.tracing),
    });
    const reusedIds = meta.steps.flatMap(({ id }) => id ?? []);
    const verdict = await store.records.add({ ...recordOf(canvas, meta), reusedIds, chords });
    if (verdict !== 'Added') return outcomes[verdict];
    this.#audit.recordAdded(run);
    const publishing = (driver.stages[0]?.tasks ?? []).flatMap(({ task }, at) => {
      const draft = drafts[at];
      if (draft === undefined) return [];
      const isForCelery = this.#routeOf(task, run.spec as WorkflowSpec)?.carriesErrbacks ?? true;
      const priority = task.sent?.priority ?? task.priority;
      const destination = { broker: connection.ref.name, queue: draft.queue, priority, isForCelery };
      return this.#publish(draft.queue, { destination, message: encodeTaskMessage(draft) });
    });
    await Promise.all(publishing);
    return 'Added';
  }

  /** A canvas for which the engine has no capacity waits in Redis, so that it does not block those behind it. */
  async #admitOrDefer(canvas: QueuedCanvas): Promise<StartOutcome> {
    const { run, isEngineFull, addToEngine } = canvas;
    const { scope, capacity, blockedQueues } = this.#audit;
    const { name } = run.metadata;
    const nowMs = scope.engine.storeNowMs();
    const backlog = this.#backlogEntryOf(canvas, nowMs);
    if (backlog === undefined) return undefined;
    if (!blockedQueues.has(backlog.queue) && capacity.admit(backlog, nowMs, isEngineFull))
      return addToEngine().finally(() => capacity.arrived(name));
    const verdict = await scope.store.records.add({ ...recordOf(canvas, { steps: [] }), backlog });
    if (verdict === 'Added') this.#audit.recordAdded(run);
    if (verdict === 'Added' && backlog.dueAtMs <= nowMs) blockedQueues.add(backlog.queue);
    return outcomes[verdict];
  }

  /** Undefined if the canvas cannot wait as a record: the engine has to count it, or to find the home of its tasks. */
  #backlogEntryOf({ queue, run, small }: QueuedCanvas, nowMs: number): BacklogEntry | undefined {
    const tasks = tasksIn(small.canvas.root);
    const routes = tasks.map((task) => this.#routeOf(task, run.spec as WorkflowSpec));
    const [first] = tasks;
    if (first === undefined || !routes.every((route) => route !== undefined)) return undefined;
    if (queue.spec.canvases?.maxRunning !== undefined) return undefined;
    const { countdownMs = 0, etaMs } = first;
    const dueAtMs = etaMs === undefined ? nowMs + countdownMs : etaMs + this.#audit.scope.engine.clockOffsetMs;
    const queues = backlogQueueOf(routes.map((route) => route.queue.queueName));
    return { queue: queues, name: run.metadata.name, dueAtMs: Math.max(nowMs, dueAtMs) };
  }

  #clusterNowMs(): number {
    const { engine } = this.#audit.scope;
    return engine.storeNowMs() - engine.clockOffsetMs;
  }

  /** Never rejects. The record is stored, so the audit repairs a run whose message was refused. */
  #publish(queue: string, entry: OutboxEntry): Promise<void> {
    const { connection, log } = this.#audit.scope;
    const send = async (entries: readonly OutboxEntry[]): Promise<void> => {
      await Promise.resolve();
      this.#batches.delete(queue);
      await connection.broker.publish(entries).catch((error: unknown) => {
        log.warn(
          { queue, error: errorText(error) },
          'could not send the first tasks of canvases; the operator will try again',
        );
      });
    };
    const entries: OutboxEntry[] = [];
    const batch = this.#batches.get(queue) ?? { entries, sent: send(entries) };
    batch.entries.push(entry);
    this.#batches.set(queue, batch);
    return batch.sent;
  }

  /** Undefined unless the task goes to a queue of this connection. */
  #routeOf({ task, queue }: TaskElement, { defaultQueue }: WorkflowSpec): RouteToQueue | undefined {
    const found = this.#currentRoutes().table.find({ task, queue, defaultQueue });
    return 'queue' in found && found.queue.connection === this.#audit.scope.connection.ref.name ? found : undefined;
  }

  #currentRoutes(): Routes {
    if (this.#routes !== undefined) return this.#routes;
    const { reflectors, connection } = this.#audit.scope;
    const { ref } = connection;
    const pools = reflectors.workerPools.group(ref.namespace);
    const table = new NamespaceRoutes(reflectors.taskQueues.group(ref.namespace), pools);
    return (this.#routes = { table, driven: workerDrivenQueuesOf(usableQueuesOf(reflectors, connection), pools) });
  }
}

function recordOf({ queue, run, small }: QueuedCanvas, own: Pick<RecordMeta, 'steps' | 'resultBy'>): NewRecord {
  const { name, uid } = run.metadata;
  const ttlMs = parseDurationMs((run.spec as WorkflowSpec).ttlAfterFinished ?? '');
  const optional = defined({ ttlMs, declared: small.declared });
  const meta = { uid, id: small.canvas.sent?.id ?? '', taskQueue: queue.metadata.name };
  return {
    name,
    meta: { ...meta, ...own, ...optional },
    message: small.message,
    isOwed: run.objectless.isOwed === true,
  };
}
