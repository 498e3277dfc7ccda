// Parses a canvas that a client sent, together with the queues and priorities that its Celery app declares for its
// tasks. Workers report those options. If none has, the canvas waits while a pod is started, and eventually goes ahead
// with a warning.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { WaitingMessage } from '#io/brokers/canvas-broker.ts';
import type { DeclaredTasksReply, QueryPurpose } from '#io/brokers/declared-tasks.ts';
import { keyOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { podFactsOf } from '../observed/workers/pod-facts.ts';
import { appOf, celeryPoolsOn, currentPodsOf, poolAppsOn } from '../observed/pool-apps.ts';
import { queuesOf } from '../observed/task-queues.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { rejectOversized, revokedOutcome, type ParsedCanvas, type AcceptedCanvas } from './read-canvas.ts';
import { workerReplyTimeoutMs } from './declared-task-options.ts';

interface ReadContext {
  readonly queue: TaskQueue;
  readonly deps: ControllerDeps;
  readonly ports: CanvasPorts;
}

/** Resolves to undefined if the canvas must wait until a worker has replied, or until a pool has started one. */
export async function readWithRoutes(message: WaitingMessage, context: ReadContext): Promise<ParsedCanvas | undefined> {
  const reading = await readOrWait(message, context);
  if (reading !== undefined) context.ports.reader.forget();
  return reading;
}

async function readOrWait(
  { text, oversizedId, isRevoked }: WaitingMessage,
  context: ReadContext,
): Promise<ParsedCanvas | undefined> {
  const { ports } = context;
  if (oversizedId !== undefined) return rejectOversized(oversizedId);
  if (isRevoked === true) {
    const { reading } = await readWithDeclaredOptions(text, { options: {}, silent: 0 }, context);
    return asRevoked(reading);
  }
  const result = await ports.taskOptions.readWith(
    (maxAgeMs, purpose) => declaredTasks(maxAgeMs, purpose, context),
    (answer) => readWithDeclaredOptions(text, answer, context),
  );
  if (result === undefined) return undefined;
  const { reading, undeclared, answer } = result.reading;
  if (reading.is !== 'Workflow' || undeclared.length === 0) return reading;
  const failures = probePools(answer.unanswered?.apps ?? [], context);
  if (failures === undefined) return undefined;
  return withWarning(reading, { undeclared, failures, silent: result.silent });
}

function asRevoked(reading: ParsedCanvas): ParsedCanvas {
  if (reading.is === 'Workflow') return { is: 'End', id: reading.id, send: reading.send, end: revokedOutcome };
  return reading.is === 'Signal' ? { is: 'End', id: reading.id, end: revokedOutcome } : reading;
}

interface MissingRoutes {
  readonly undeclared: readonly string[];
  /** Why pools could not be queried. */
  readonly failures: readonly string[];
  readonly silent: number;
}

function withWarning(reading: AcceptedCanvas, { undeclared, failures, silent }: MissingRoutes): AcceptedCanvas {
  const workers = `${silent} Celery ${silent === 1 ? 'worker has' : 'workers have'} not answered for ${workerReplyTimeoutMs / 1_000} s`;
  const causes = [...(silent === 0 ? [] : [workers]), ...failures];
  if (causes.length === 0) return reading;
  const warning =
    `${causes.join(', and ')}, so the operator could not look up the queue and priority that @app.task(…) or ` +
    `task_routes set for ${undeclared.join(', ')}, and they may not be applied`;
  return { ...reading, warnings: [...reading.warnings, warning] };
}

/** While the app of a pool has not replied, an earlier reply may come from an earlier image, and does not count. */
async function readWithDeclaredOptions(text: string, answer: DeclaredTasksReply, { queue, deps, ports }: ReadContext) {
  const { options, unanswered } = answer;
  const { servesHighestFirst, maxHeaderBytes } = ports.connection.broker.traits;
  const reading = await ports.reader.read(text, {
    queue,
    queues: queuesOf(deps.reflectors, ports.connection.ref),
    declared: options,
    nowMs: deps.nowMs(),
    servesHighestFirst,
    maxHeaderBytes,
  });
  const isDeclared = (task: string): boolean => unanswered?.certain.has(task) ?? Object.hasOwn(options, task);
  const undeclared = reading.is === 'Workflow' ? reading.tasks.filter((task) => !isDeclared(task)) : [];
  return { reading, undeclared, answer };
}

/**
 * Requests a pod of one of these apps. Returns undefined while canvases wait for it, otherwise why no app can be
 * queried.
 */
function probePools(apps: readonly string[], { queue, deps, ports }: ReadContext): readonly string[] | undefined {
  const { reflectors, stuckPools, probedPools, events } = deps;
  const unreported = celeryPoolsOn(ports.connection.ref, reflectors)
    .filter((pool) => apps.includes(appOf(pool)))
    .map((pool) => ({
      pool,
      app: appOf(pool),
      hasReadyPod: currentPodsOf(pool, reflectors).some((pod) => podFactsOf(pod).isReady),
      stuck: stuckPools.get(keyOf(pool)),
    }));
  const decision = ports.inquiries.next(unreported, deps.nowMs());
  if ('failures' in decision) return decision.failures;
  probedPools.requestPod(keyOf(decision.waitsFor));
  if (decision.isNew)
    events.recordEvent({
      resource: resources.taskQueues,
      regarding: queue,
      type: 'Normal',
      action: 'Ask',
      reason: 'AskingApp',
      message:
        `canvases wait until a pod of WorkerPool ${decision.waitsFor.metadata.name} reports the task routes of ` +
        'its Celery app',
    });
  return undefined;
}

/** If the operator has no permission to query the workers, only the options in the calls themselves apply. */
async function declaredTasks(
  maxAgeMs: number,
  purpose: QueryPurpose,
  { ports, deps }: ReadContext,
): Promise<DeclaredTasksReply> {
  const { ref } = ports.connection;
  try {
    return await ports.canvases.declaredTasks(maxAgeMs, poolAppsOn(ref, deps.reflectors), purpose);
  } catch (error) {
    if (!(error instanceof BrokerUnavailable && error.isForbidden)) throw error;
    deps.log.warn(
      { ...ref, err: error },
      'the broker does not allow the operator to query Celery workers for the options of their tasks',
    );
    return { options: {}, silent: 0 };
  }
}
