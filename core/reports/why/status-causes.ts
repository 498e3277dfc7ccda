// The table of the causes that a condition stores beside its message. The operator gets the message from a cause's row,
// and `why`, `doctor` and the dashboard get the command, so no reader depends on the wording of a message.
import type { StatusCause } from '#core/resources/condition.ts';
import { defaultTaskQueue } from '#core/runs/from-celery/app/task-queue-name.ts';
import { missingQueueCommand, routeConflictCommand } from './runs/why-routing.ts';
import { appendCommand, createQueueCommand, editCommand, logOptionsOf, pluginCommand } from './suggested-commands.ts';
import type { CauseReport, ObservedPool, WhyContext } from './why.ts';

/** The fields that each cause has. */
interface FieldsByReason {
  ConnectionNotReady: 'connection';
  QueueNotFound: 'queues';
  PreviousTemplate: 'detail';
  NodeRejectsPods: 'node';
  SideContainerFailing: 'pod' | 'container';
  ServerDown: 'pod' | 'container';
  WorkerUnresponsive: 'pod' | 'node';
  WorkerWriteRefused: 'pod';
  WorkerRestarts: 'pod' | 'detail';
  GpuLost: 'pod' | 'node';
  GpuUnusable: 'pod' | 'node';
  OtherScaler: 'kind' | 'name';
  QuotaRefusesPods: 'name';
  VolumeUnavailable: 'name';
  ObjectStoreUnavailable: 'connection';
  TaskNotAllowed: 'queue' | 'task';
  NoRoute: 'task';
  UnknownQueue: 'queue' | 'task';
  RouteConflict: 'queues' | 'task';
  QueueMoved: 'queue';
  AwaitsRelease: 'pool';
  TemplateNotFound: 'template';
  TemplateInvalid: 'template';
}

type Reason = keyof FieldsByReason;
type CauseWith<R extends Reason> = StatusCause & Pick<Required<StatusCause>, FieldsByReason[R]>;

/** `pool` is the WorkerPool that has the condition, if one does. */
type CommandContext = WhyContext & { readonly pool?: ObservedPool };

interface Row<Cause> {
  /** `parts` are the words that no reader needs, such as an error. Absent if the cause is an aside in another message. */
  readonly sentence?: (cause: Cause, ...parts: string[]) => string;
  /** Absent if the command depends on the object that has the condition. */
  readonly command?: (cause: Cause, namespace: string, context: CommandContext) => string;
}

function workerLogs(options: string): NonNullable<Row<StatusCause>['command']> {
  return ({ pod }, namespace, { pool = {} }) => `kubectl logs -n ${namespace} ${pod} ${logOptionsOf(pool, options)}`;
}

function containerLogs({ pod, container }: StatusCause, namespace: string): string {
  return `kubectl logs -n ${namespace} ${pod} -c ${container} --tail=50`;
}

const scalerEffect =
  "resizes the pool's Deployment. The pool yields to it, so that pods are not replaced over and over";

const table: { readonly [R in Reason]: Row<CauseWith<R>> } = {
  ConnectionNotReady: { sentence: ({ connection }, error) => `connection ${connection}: ${error}` },
  QueueNotFound: {
    sentence: ({ queues }) =>
      `there is no TaskQueue ${queues.join(', ')} in this namespace: create it, or remove it from spec.queues`,
    command: ({ queues: [first = ''] }, namespace) => createQueueCommand(first, namespace),
  },
  PreviousTemplate: {
    sentence: ({ detail }, pool = 'the pool') =>
      `${pool} keeps scaling with its previous pod template, because ${detail}`,
  },
  NodeRejectsPods: {
    sentence: ({ node }, error) =>
      `node ${node} rejects the pool's pods: ${error}. Run kubectl cordon ${node}, and repair the node`,
    command: ({ node }) => `kubectl cordon ${node}`,
  },
  SideContainerFailing: {
    sentence: ({ pod, container }, error) => `the container ${container} of pod ${pod} fails to start: ${error}`,
    command: containerLogs,
  },
  ServerDown: {
    sentence: ({ pod, container }, state) =>
      `pod ${pod} takes no tasks until its server ${container} is ready: ${state}`,
    command: containerLogs,
  },
  WorkerUnresponsive: {
    sentence: ({ pod, node }, fault) => `the worker in pod ${pod} on node ${node} ${fault}`,
    command: workerLogs('--tail=50'),
  },
  WorkerWriteRefused: {
    sentence: ({ pod }, servers, reply) =>
      `the Redis at ${servers} refuses a write of the worker in pod ${pod} (server reply: ${reply}). The worker ` +
      'repeats the write until the cause is removed',
    command: workerLogs('--tail=50'),
  },
  WorkerRestarts: {
    sentence: ({ pod, detail }) => `the worker in pod ${pod} keeps exiting (${detail})`,
    command: workerLogs('--previous --tail=50'),
  },
  GpuLost: {
    sentence: ({ pod, node }, fault) => `a GPU is lost in pod ${pod} on node ${node}: ${fault}`,
    command: ({ pod }, namespace) => `kubectl delete pod -n ${namespace} ${pod}`,
  },
  GpuUnusable: {
    sentence: ({ pod, node }, fault) => `the GPUs cannot be used in pod ${pod} on node ${node}: ${fault}`,
  },
  OtherScaler: {
    sentence: ({ kind, name }) =>
      kind === 'Manager'
        ? `another program${name && ` (field manager ${name})`} ${scalerEffect}. Remove the HorizontalPodAutoscaler, ` +
          'ScaledObject, manifest or script that sets its replicas. The pool tries its own size again ten minutes ' +
          'after the last change'
        : `the ${kind} ${name} ${scalerEffect}. Delete that ${kind}`,
    command: ({ kind, name }, namespace) =>
      `kubectl ${kind === 'Manager' ? 'get horizontalpodautoscalers' : `delete ${kind.toLowerCase()} ${name}`} -n ${namespace}`,
  },
  QuotaRefusesPods: { command: ({ name }, namespace) => `kubectl describe resourcequota ${name} -n ${namespace}` },
  VolumeUnavailable: { command: ({ name }, namespace) => `kubectl describe pvc ${name} -n ${namespace}` },
  ObjectStoreUnavailable: {
    command: ({ connection }, namespace) => `kubectl edit secret ${connection} -n ${namespace}`,
  },
  TaskNotAllowed: {
    sentence: ({ queue, task }) =>
      `TaskQueue ${queue} takes only the tasks that its spec.tasks lists, and ${task} is none of them: add it there, ` +
      'or name another queue',
    command: ({ queue, task }, namespace) => appendCommand('taskqueues', { name: queue, namespace }, 'tasks', task),
  },
  NoRoute: {
    sentence: ({ task }) =>
      `task ${task} matches the routes of no TaskQueue: add it to spec.routes of one, name a queue, or create the ` +
      `TaskQueue "${defaultTaskQueue}"`,
    command: (_cause, namespace, context) => missingQueueCommand({ queue: defaultTaskQueue }, namespace, context),
  },
  UnknownQueue: {
    sentence: ({ task, queue }, field, advice) =>
      `task ${task} uses ${field} "${queue}", but there is no TaskQueue of that name in this namespace: ${advice}`,
    command: missingQueueCommand,
  },
  RouteConflict: {
    sentence: ({ queues, task }) =>
      `TaskQueues ${queues.join(' and ')} claim task ${task} equally: remove the matching route from all but one, ` +
      "or add the task's full name to the routes of one",
    command: routeConflictCommand,
  },
  QueueMoved: { sentence: ({ queue }, leftBehind) => `TaskQueue ${queue} has moved: ${leftBehind}` },
  AwaitsRelease: { command: ({ pool }, namespace) => pluginCommand('why pool/', { name: pool, namespace }) },
  TemplateNotFound: {
    sentence: ({ template }, namespace, advice) =>
      `there is no WorkflowTemplate ${template} in namespace ${namespace}; ${advice}`,
    command: (_cause, namespace) => `kubectl get workflowtemplates.arpeggio.dev -n ${namespace}`,
  },
  TemplateInvalid: {
    command: ({ template }, namespace) => editCommand('workflowtemplates', { name: template, namespace }),
  },
};

/** Undefined for a cause without a row, such as one of a newer release. */
function rowOf({ reason }: StatusCause): Row<StatusCause> | undefined {
  return Object.hasOwn(table, reason) ? (table[reason as Reason] as Row<StatusCause>) : undefined;
}

export function describeCause(cause: StatusCause, ...parts: string[]): string {
  return rowOf(cause)?.sentence?.(cause, ...parts) ?? '';
}

/** Returns the message for a cause, and the cause to store with it. */
export function reportCause<R extends Reason>(
  reason: R,
  fields: Omit<CauseWith<R>, 'reason'>,
  ...parts: string[]
): { readonly message: string; readonly causes: StatusCause[] } {
  const cause = { reason, ...fields };
  return { message: describeCause(cause, ...parts), causes: [cause] };
}

type WithCauses = Pick<CauseReport, 'causes'> | undefined;

export function findCause(report: WithCauses, reason: string): StatusCause | undefined {
  return report?.causes?.find((cause) => cause.reason === reason);
}

/** Returns the command of the first cause that has one. A status of format 9 has no causes, and so gets none. */
export function commandOfCauses(
  report: WithCauses,
  namespace: string,
  context: CommandContext = {},
): string | undefined {
  return report?.causes?.flatMap((cause) => rowOf(cause)?.command?.(cause, namespace, context) ?? [])[0];
}
