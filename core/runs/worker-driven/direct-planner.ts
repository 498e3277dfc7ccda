// Prepares a worker-driven run (a small canvas whose workers send each next step) in the TypeScript client: its record
// for Redis and the first messages, which the client then sends without the operator. It reads the canvas with the
// operator's own translation, so the steps have the same indexes, queues and options if the engine takes the run over.
import { defined } from '#core/base/defined.ts';
import { JsonPart } from '#core/base/json-part.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import type { Canvas, TaskElement } from '#core/runs/canvas/element.ts';
import { tasksIn } from '#core/runs/canvas/traverse-elements.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { TranslationWarnings } from '#core/runs/from-celery/translation-warnings.ts';
import { readSteps } from '#core/runs/from-celery/read-steps.ts';
import { taskQueueName } from '#core/runs/from-celery/app/task-queue-name.ts';
import { Untranslatable } from '#core/runs/from-celery/untranslatable.ts';
import { buildRouteTable, resolveQueue, type RouteTable } from '#core/queues/routing/route-table.ts';
import { chooseDriver, type WorkerDrivenRoute } from './choose-driver.ts';
import { declaredOptionsFor, type DirectRoutes, type DirectRule } from './direct-rule.ts';
import { nativeRunOf, type NativeRun, type RunStart } from './native-messages.ts';
import type { RecordMeta } from './run-record.ts';

export interface WorkerDrivenRun extends Pick<NativeRun, 'drafts' | 'chords'> {
  readonly meta: RecordMeta;
}

export type DirectContext = Pick<RunStart, 'uid' | 'servesHighestFirst' | 'nowMs' | 'newId' | 'origin'>;

export class DirectPlanner {
  readonly rule: DirectRule;
  readonly #routes: DirectRoutes;
  readonly #table: RouteTable;
  readonly #namesByWireName: ReadonlyMap<string, string>;

  constructor(rule: DirectRule, routes: DirectRoutes) {
    this.rule = rule;
    this.#routes = routes;
    this.#table = buildRouteTable(routes.taskQueues);
    const local = routes.taskQueues.filter(({ connection }) => connection === routes.connection);
    this.#namesByWireName = new Map(local.map(({ queueName, name }) => [queueName, name]));
  }

  /** `message` is the `arpeggio.run` message of the canvas. Undefined if it has to go to the operator. */
  plan(message: Omit<TaskMessageDraft, 'deliveryTag'>, context: DirectContext): WorkerDrivenRun | undefined {
    const { id, argsText, kwargsText, ignoreResult } = message;
    if (kwargsText !== '{}' || argsText.length > limits.workerDrivenBytes) return undefined;
    const canvas = this.#read(message, context);
    const tasks = canvas === undefined ? [] : tasksIn(canvas.root).map(({ task }) => task);
    if (canvas === undefined || !tasks.every((task) => Object.hasOwn(this.#routes.declared, task))) return undefined;
    const routeOf = (task: TaskElement): WorkerDrivenRoute | undefined => this.#routeOf(task);
    const driver = chooseDriver(canvas, { bytes: argsText.length, settings: {}, nowMs: context.nowMs, routeOf });
    if (driver.driver !== 'Workers') return undefined;
    const { drafts, chords, ...own } = nativeRunOf({
      ...driver,
      ...context,
      canvas,
      readsResult: ignoreResult !== true,
    });
    const declared = defined({ declared: declaredOptionsFor(tasks, (task) => this.#routes.declared[task] ?? {}) });
    return { drafts, chords, meta: { uid: context.uid, id, taskQueue: this.rule.taskQueue, ...own, ...declared } };
  }

  /** Undefined for a canvas that the operator would reject or warn about. */
  #read(message: Omit<TaskMessageDraft, 'deliveryTag'>, { servesHighestFirst }: DirectContext): Canvas | undefined {
    const { id, argsText, parentId, headers = new Map<string, JsonText>() } = message;
    const [signature] = JsonPart.of(argsText).items() ?? [];
    if (signature === undefined || signature.string !== undefined) return undefined;
    const { declared } = this.#routes;
    const options = {
      servesHighestFirst,
      taskQueueOf: (queue: string) => this.#namesByWireName.get(queue) ?? taskQueueName(queue),
      declaredOf: (task: string) => (Object.hasOwn(declared, task) ? (declared[task] ?? {}) : {}),
    };
    const warnings = new TranslationWarnings();
    try {
      const steps = readSteps(signature, options, warnings);
      const optional = {
        parentId: parentId ?? undefined,
        headers: headers.size === 0 ? undefined : Object.fromEntries(headers),
      };
      return warnings.messages.length > 0 ? undefined : { ...steps, sent: { id, ...defined(optional) } };
    } catch (error) {
      if (error instanceof Untranslatable) return undefined;
      throw error;
    }
  }

  #routeOf({ task, queue }: TaskElement): WorkerDrivenRoute | undefined {
    const found = resolveQueue(this.#table, { task, ...defined({ queue }) });
    if (!found.ok || found.value.connection !== this.#routes.connection) return undefined;
    const { queueName } = found.value;
    return Object.hasOwn(this.rule.queues, queueName)
      ? { ...this.rule.queues[queueName], queue: queueName }
      : undefined;
  }
}
