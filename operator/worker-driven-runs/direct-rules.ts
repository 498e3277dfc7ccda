// Maintains in Redis, for each TaskQueue that takes canvases, the rule that lets clients send small canvases straight
// to their workers, bypassing the operator (`core/runs/worker-driven/direct-rule.ts`).
import { defined } from '#core/base/defined.ts';
import { errorText } from '#core/base/error-text.ts';
import { isSameServer } from '#core/connection/redis-address.ts';
import type { DeclaredOptions } from '#core/runs/from-celery/app/declared-options.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { keyOf } from '#io/kube/object.ts';
import type { RecordStore, StoredRule } from '#io/worker-driven-runs/record-store.ts';
import type { CanvasPorts } from '../canvas-intake/canvas-ports.ts';
import { CeleryQueues } from '../canvas-intake/celery-queues.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { connectionTagOf } from '../canvas-runs/canvas-run-uid.ts';
import { poolAppsOn } from '../observed/pool-apps.ts';
import { usableQueuesOf, routedQueueOf, wireNameOf } from '../observed/task-queues.ts';
import { allowsDirectSending, workerDrivenQueuesOf } from './worker-driven-queues.ts';

/**
 * A rule is stored again after this time, in case Redis has lost it. The options of the tasks are then read
 * again.
 */
const RULE_REFRESH_MS = 30_000;
/**
 * Minimum interval between checks of whether a queue's rule has changed. Without it, each batch of canvases would
 * trigger a check.
 */
const MIN_INTERVAL_MS = 250;

interface RuleState {
  queue: TaskQueue;
  store: RecordStore;
  /** What was stored last, and when. Empty for no rule. */
  text: string | undefined;
  storedAtMs: number;
  /** The latest requested update that has not been applied yet. */
  next: { readonly ports: CanvasPorts | undefined } | undefined;
  isBusy: boolean;
  cancelTimer: () => void;
}

export class DirectRules {
  readonly #deps: ControllerDeps;
  readonly #wake: (key: string) => void;
  readonly #states = new Map<string, RuleState>();

  /** `wake` queues the TaskQueue with this key for reconciliation. */
  constructor(deps: ControllerDeps, wake: (key: string) => void) {
    this.#deps = deps;
    this.#wake = wake;
  }

  /** Makes the stored rule match the queue, in the background. Call it each time that the queue is reconciled. */
  sync(queue: TaskQueue, ports: CanvasPorts): void {
    const store = this.#deps.canvasRuns.recordsOf(ports.connection.ref);
    if (store === undefined) return;
    const fresh = { text: undefined, storedAtMs: 0, next: undefined, isBusy: false, cancelTimer: () => undefined };
    const state = this.#states.get(keyOf(queue)) ?? { ...fresh, queue, store };
    if (state.store !== store || wireNameOf(state.queue) !== wireNameOf(queue)) state.text = undefined;
    Object.assign(state, { queue, store, next: { ports } });
    this.#states.set(keyOf(queue), state);
    if (!state.isBusy) void this.#work(state);
  }

  /** Deletes the rule of a queue that takes no canvases any more. */
  remove(key: string): void {
    const state = this.#states.get(key);
    if (state === undefined) return;
    state.next = { ports: undefined };
    if (!state.isBusy) void this.#work(state);
  }

  close(): void {
    for (const state of this.#states.values()) state.cancelTimer();
    this.#states.clear();
  }

  async #work(state: RuleState): Promise<void> {
    const { timers, log, term } = this.#deps;
    const key = keyOf(state.queue);
    const ports = state.next?.ports;
    state.next = undefined;
    state.isBusy = true;
    state.cancelTimer();
    const isStored = await this.#store(state, ports).then(
      () => true,
      (error: unknown) => {
        log.debug(
          { taskQueue: key, error: errorText(error) },
          'could not store the rule that allows clients to send small canvases directly to workers',
        );
        return false;
      },
    );
    if (term.aborted) return;
    state.cancelTimer = timers.after(MIN_INTERVAL_MS, () => {
      state.isBusy = false;
      if (state.next !== undefined) void this.#work(state);
      else if (ports === undefined) this.#states.delete(key);
      else if (!isStored) this.#wake(key);
      else if (state.text !== '') state.cancelTimer = timers.after(RULE_REFRESH_MS, () => this.#wake(key));
    });
  }

  async #store(state: RuleState, ports: CanvasPorts | undefined): Promise<void> {
    const { queue, store } = state;
    const rule = ports === undefined ? undefined : await this.#ruleOf(queue, ports);
    const text = rule === undefined ? '' : JSON.stringify(rule);
    const nowMs = this.#deps.timers.nowMs();
    if (text === state.text && (text === '' || nowMs - state.storedAtMs < RULE_REFRESH_MS)) return;
    state.text = undefined;
    await store.setRule({ name: queue.metadata.name, queueName: wireNameOf(queue) }, rule);
    state.text = text;
    state.storedAtMs = nowMs;
  }

  /** Undefined if the queue does not allow direct sending, or no queue has workers that can continue canvases. */
  async #ruleOf(queue: TaskQueue, ports: CanvasPorts): Promise<StoredRule | 'Leaving' | undefined> {
    const { leaving, canvases } = queue.spec;
    if (leaving === true) return 'Leaving';
    const { reflectors } = this.#deps;
    if (!allowsDirectSending(queue, reflectors)) return undefined;
    const onlyOverQuota = canvases?.workflowAfter === undefined || undefined;
    if (onlyOverQuota && !this.#allowsSendingOverQuota(queue, ports)) return undefined;
    const { ref } = ports.connection;
    const queues = usableQueuesOf(reflectors, ports.connection);
    const driven = workerDrivenQueuesOf(queues, reflectors.workerPools.group(ref.namespace));
    // A Python client cannot check the list of tasks that a queue takes.
    const open = queues.flatMap((each) => {
      const found = each.spec.tasks === undefined ? driven.get(each.metadata.name) : undefined;
      return found === undefined ? [] : [[wireNameOf(each), found] as const];
    });
    if (open.length === 0) return undefined;
    const taskQueues = reflectors.taskQueues.group(ref.namespace).map(routedQueueOf);
    return {
      rule: {
        version: 1,
        taskQueue: queue.metadata.name,
        uidTag: connectionTagOf(ref),
        queues: Object.fromEntries(open),
        ...defined({ onlyOverQuota }),
      },
      routes: { connection: ref.name, taskQueues, declared: await this.#declared(queues, ports) },
    };
  }

  /** Clients ask the results Redis for each canvas. If it is a second server, its outage would stall their sends. */
  #allowsSendingOverQuota(queue: TaskQueue, { connection: { settings } }: CanvasPorts): boolean {
    const isForbidden = this.#deps.canvasQueueLimits.get(keyOf(queue))?.bound === 'WorkflowsForbidden';
    return !isForbidden && isSameServer(settings.broker, settings.results);
  }

  /**
   * The options that the apps declare for their tasks. Leaves out tasks whose app has changed and has not replied yet.
   */
  async #declared(queues: readonly TaskQueue[], { canvases, connection }: CanvasPorts): Promise<DeclaredOptions> {
    const apps = poolAppsOn(connection.ref, this.#deps.reflectors);
    const reply = await canvases.declaredTasks(RULE_REFRESH_MS, apps, 'Refresh').catch(() => undefined);
    const celeryQueues = new CeleryQueues(queues);
    const known = Object.entries(reply?.options ?? {}).filter(([task]) => reply?.unanswered?.certain.has(task) ?? true);
    return Object.fromEntries(known.map(([task, options]) => [task, celeryQueues.optionsOf(task, options)]));
  }
}
