// Decides who sends the steps of a canvas that a client sent: its workers, as in Celery, or the operator's engine.
// Workers drive only small, simple canvases. The operator and the TypeScript client call this, and the Python client
// (`arpeggio_celery`) has the same rules.
import { limits } from '#core/base/limits.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { utf8Length } from '#core/base/utf8-length.ts';
import type { Canvas, TaskElement } from '#core/runs/canvas/element.ts';
import { elementsIn, tasksIn } from '#core/runs/canvas/traverse-elements.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { WorkerDrivenQueue } from './direct-rule.ts';
import { stagesOf, tasksOfStages, type Stage } from './stages.ts';

/** The route of a task whose queue has workers that can drive a run. */
export interface WorkerDrivenRoute extends WorkerDrivenQueue {
  /** The queue's name in the broker. */
  readonly queue: string;
}

export interface DriverInput {
  /** The length of the canvas as JSON. */
  readonly bytes: number;
  readonly settings: Pick<WorkflowSpec, 'deadline' | 'maxParallel' | 'limit' | 'waitForRelease'>;
  readonly nowMs: number;
  /** Undefined if the task has no route, or if its queue needs the engine. */
  readonly routeOf: (task: TaskElement) => WorkerDrivenRoute | undefined;
}

export type Driver =
  | { readonly driver: 'Workers'; readonly stages: readonly Stage[]; readonly queues: ReadonlyMap<TaskElement, string> }
  | { readonly driver: 'Engine' };

const engine = { driver: 'Engine' } as const;

/** AMQP stores the id of a message in a short string. */
const MAX_ID_BYTES = 255;

/** A canvas with a longer delay goes to the engine, which rejects it with an explanation. */
const MAX_DELAY_MS = 365 * 86_400_000;

/** Base64 and the headers make a message longer than its canvas. */
const MAX_MESSAGE_BYTES = 4 * limits.workerDrivenBytes;

/**
 * Whether a canvas may be stored as the record of a worker-driven run: while workers drive it, or while it waits for
 * capacity in the engine.
 */
export function isSmallCanvas({ root }: Canvas, settings: DriverInput['settings'], messageBytes: number): boolean {
  if (messageBytes > MAX_MESSAGE_BYTES || needsController(settings)) return false;
  const all = elementsIn(root);
  return all.length <= limits.workerDrivenSteps && all.every(({ kind }) => kind !== 'Map');
}

/** Only the Workflow controller enforces these settings. */
function needsController({ deadline, limit, waitForRelease = 'Never' }: DriverInput['settings']): boolean {
  return (deadline ?? limit) !== undefined || waitForRelease !== 'Never';
}

export function chooseDriver(canvas: Canvas, { bytes, settings, nowMs, routeOf }: DriverInput): Driver {
  if (bytes > limits.workerDrivenBytes || settings.maxParallel !== undefined || needsController(settings))
    return engine;
  const stages = stagesOf(canvas);
  if (stages === undefined || !hasUsableIds(canvas, stages)) return engine;
  const tasks = tasksIn(canvas.root);
  const routes = tasks.map(routeOf);
  const isTooLate = ({ etaMs = nowMs, countdownMs = etaMs - nowMs }: TaskElement): boolean =>
    countdownMs > MAX_DELAY_MS;
  if (!routes.every((route) => route !== undefined) || tasks.some(isTooLate)) return engine;
  if (needsResultCopies(canvas, stages, routes) || needsErrbackCarriers(stages, routes)) return engine;
  return { driver: 'Workers', stages, queues: new Map(tasks.map((task, at) => [task, routes[at]?.queue ?? ''])) };
}

/** An app's own result backend may lose the count of a chord, and only the engine copies other results to it. */
function needsResultCopies({ sent }: Canvas, stages: readonly Stage[], routes: readonly WorkerDrivenRoute[]): boolean {
  const withOwnBackend = routes.filter(({ hasOwnResults }) => hasOwnResults === true).length;
  const hasChord = stages.slice(0, -1).some(({ isGroup }) => isGroup);
  return withOwnBackend > 0 && (withOwnBackend < routes.length || hasChord || sent?.asCelery !== true);
}

/**
 * A worker calls an errback of its own Celery app directly. Any other errback becomes a plain message, which lacks the
 * exception and is not sent again if it is lost. The engine's carrier has neither problem.
 */
function needsErrbackCarriers(stages: readonly Stage[], routes: readonly WorkerDrivenRoute[]): boolean {
  const hasErrbacks = stages.some(({ tasks }) => tasks.some(({ errbacks }) => errbacks.length > 0));
  return hasErrbacks && routes.some(({ app }) => app === undefined || app !== routes[0]?.app);
}

/** Whether each client id can serve as the id of its task's message. */
function hasUsableIds({ sent }: Canvas, stages: readonly Stage[]): boolean {
  const ids = tasksOfStages(stages).flatMap(({ task }) => task.sent?.id ?? []);
  const isUsable = (id: string): boolean =>
    id !== sent?.id && decodeTaskId(id) === undefined && utf8Length(id) <= MAX_ID_BYTES;
  return new Set(ids).size === ids.length && ids.every(isUsable);
}
