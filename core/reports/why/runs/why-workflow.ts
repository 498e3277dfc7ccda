// Implements `kubectl arpeggio why` for a Workflow or a CanvasRun (a run without a Workflow object): explains what it
// waits for or how it ended, and suggests a command, with one explanation for each reason of its Succeeded condition.
import { defined } from '#core/base/defined.ts';
import type { WorkflowReason } from '#core/resources/reasons.ts';
import { canvasQueueAnnotation } from '#core/resources/sent-canvases/canvas-queue-annotation.ts';
import type { StepFailure, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { describeLimit, limitOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { commandOfCauses } from '../status-causes.ts';
import { canvasLimitCause } from '../queues/canvas-limit.ts';
import { describeCommand, doctorCommand, pluginCommand, pluralOfRun } from '../suggested-commands.ts';
import { connectionTrouble, leftBehindCause } from '../queues/queue-trouble.ts';
import { reportedOutageOf } from '../queues/unavailable-queue.ts';
import { withPreforkAdvice } from '../pools/prefork-advice.ts';
import { storedWaitOf } from './cause-in-status.ts';
import { asLastReported, isStale } from '../stale-status.ts';
import { combineWhys } from '../combine-explanations.ts';
import { blockersOfRun, stepActivitiesOf } from './waiting-steps.ts';
import { listQueuesCommand, queueNamed } from './why-routing.ts';
import { whyRunning } from './why-running.ts';
import { whyAwaitingSignal, whySignalDropped } from './why-signal.ts';
import { withCause, conditionOf, pluralize, type WhyContext, type Why, type CauseReport } from '../why.ts';
import { whyInterrupted } from './interruptions.ts';
import { mayRunAgain } from './next-round.ts';

/**
 * The run's own status already gives a useful explanation. With the queues and pools of its namespace, the explanation
 * also names the cause there.
 */
export function whyWorkflow(workflow: Workflow, around: WhyContext = {}): Why {
  const why = combineWhys([
    whyByStatus(workflow, around),
    whyInterrupted(workflow, around),
    whySignalDropped(workflow),
  ]);
  const isLive = conditionOf(workflow, 'Succeeded')?.status === 'Unknown';
  return isLive && isStale(workflow.metadata, around) ? asLastReported(why) : why;
}

function whyByStatus(workflow: Workflow, around: WhyContext): Why {
  const { status } = workflow;
  const condition = conditionOf(workflow, 'Succeeded');
  if (condition === undefined || status === undefined)
    return { sentence: 'the operator has not started the run yet', command: doctorCommand(workflow.metadata) };
  if (isRetryRequested(workflow)) return explainRequestedRetry(workflow);
  const input: ExplainInput = { workflow, status, message: condition.message, causes: condition.causes, around };
  const explain = explainers[condition.reason as WorkflowReason] as ((input: ExplainInput) => Why) | undefined;
  const why = withCanvasLimit(
    explain?.(input) ?? { sentence: condition.message, command: describeRun(workflow) },
    input,
  );
  const needsWorkers =
    status.finishedAt === undefined && condition.status === 'Unknown' && condition.reason !== 'Cancelling';
  return combineWhys([why, ...(needsWorkers ? [...blockersOfRun(status, around), whyAwaitingSignal(workflow)] : [])]);
}

/**
 * Mentions a canvas limit of the run's queue. A live run may be waiting for a canvas that the queue holds back, and is
 * itself part of the reason why others wait.
 */
function withCanvasLimit(why: Why, { workflow, status, around }: ExplainInput): Why {
  const queue = queueNamed(workflow.metadata.annotations?.[canvasQueueAnnotation], around);
  const limit = queue === undefined || status.finishedAt !== undefined ? undefined : canvasLimitCause(queue);
  return limit === undefined || status.state === 'OperatorFull'
    ? why
    : { ...why, sentence: `${why.sentence}; ${limit.sentence}` };
}

/** The status still shows the earlier outcome, so only an Event can say that the new round is waiting. */
function explainRequestedRetry(workflow: Workflow): Why {
  const limit = limitOf(workflow);
  const need =
    limit === undefined
      ? 'the operator has enough free memory'
      : `it gets a permit of ${describeLimit(limit)}, and the tasks of any deleted run that held it have stopped`;
  return {
    sentence: `spec.retryFailed was increased; the run restarts as soon as ${need}`,
    command: limit === undefined ? describeRun(workflow) : limitsCommand(workflow),
  };
}

function limitsCommand({ metadata }: Workflow): string {
  return `kubectl arpeggio limits -n ${metadata.namespace}`;
}

/** Whether the run has ended, and another round has been requested but has not begun. */
export function isRetryRequested({ spec, status = {} }: Workflow): boolean {
  const { retryFailed = 0, cancel = false } = spec as { readonly retryFailed?: number; readonly cancel?: boolean };
  return mayRunAgain({ spec, status }) && retryFailed > (status.retried ?? 0) && !cancel;
}

/** The message and the causes are those of the condition Succeeded. */
interface ExplainInput extends CauseReport {
  readonly workflow: Workflow;
  readonly status: WorkflowStatus;
  readonly around: WhyContext;
}

const suggestDelete = ({ message, workflow: { metadata } }: ExplainInput): Why => ({
  sentence: message,
  command: `kubectl delete workflows.arpeggio.dev ${metadata.name} -n ${metadata.namespace}`,
});

/** The run has begun, so deleting it would remove its status and the results of its steps. */
const suggestResubmit = ({ message, workflow }: ExplainInput): Why => ({
  sentence: message,
  command: pluginCommand('resubmit', workflow.metadata),
});

const suggestDoctor = ({ message, workflow }: ExplainInput): Why => ({
  sentence: message,
  command: doctorCommand(workflow.metadata),
});

const suggestForCauses = (input: ExplainInput): Why => ({
  sentence: input.message,
  ...defined({ command: commandOfCauses(input, input.workflow.metadata.namespace, input.around) }),
});

const explainers: Readonly<Record<WorkflowReason, (input: ExplainInput) => Why>> = {
  Pending: suggestDoctor,
  Running: ({ workflow, status, message, around }) => whyRunning({ workflow, status, message }, around),
  WaitingForSignal: ({ message, workflow }) => whyAwaitingSignal(workflow) ?? { sentence: message },
  Finalizing: explainFinalizing,
  Suspended: ({ workflow: { metadata }, status }) => ({
    sentence: `the run is suspended; ${status.done ?? 0} of ${pluralize(status.total ?? 0, 'task')} done`,
    command: pluginCommand('resume', metadata),
  }),
  Cancelling: ({ message }) => ({ sentence: message }),
  Succeeded: ({ message, status, workflow }) => ({
    sentence: message,
    ...(status.failedHandler === undefined ? {} : { command: describeRun(workflow) }),
  }),
  Failed: ({ message, status, workflow }) => ({
    sentence: withPreforkAdvice(message),
    command: failureCommand(status.failures?.[0], workflow),
  }),
  Cancelled: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: pluginCommand('retry', metadata),
  }),
  DeadlineExceeded: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: pluginCommand('retry', metadata, '--deadline none'),
  }),
  ReleaseFailed: ({ message, workflow: { metadata } }) => ({
    sentence: `${message}. Correct the pool or roll it back, and then retry the run`,
    command: pluginCommand('retry', metadata),
  }),
  Invalid: suggestDelete,
  SealKeyMissing: suggestDoctor,
  SpecChanged: suggestResubmit,
  DataLost: suggestResubmit,
  Restored: suggestResubmit,
  TemplateNotFound: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: `kubectl get workflowtemplates.arpeggio.dev -n ${metadata.namespace}`,
  }),
  WaitingForLimit: ({ message, workflow }) => ({ sentence: message, command: limitsCommand(workflow) }),
  WaitingForRelease: suggestForCauses,
  Skipped: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: pluginCommand('resubmit', metadata),
  }),
  NoQueue: suggestForCauses,
  RouteConflict: suggestForCauses,
  QueuesWithDifferentResults: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: `kubectl get taskqueues.arpeggio.dev -n ${metadata.namespace} -o wide`,
  }),
  QueueMoved: explainQueueMoved,
  ConnectionNotReady: explainConnection,
  OperatorFull: ({ message }) => ({ sentence: message, command: 'kubectl get taskqueues.arpeggio.dev -A' }),
  OperatorError: ({ message }) => ({
    sentence: message,
    command: 'kubectl get pods -A -l app.kubernetes.io/name=arpeggio,app.kubernetes.io/component=operator',
  }),
  UnknownPlanVersion: suggestDoctor,
};

/** A TaskQueue of that connection knows more about it than the run does. */
function explainConnection({ message, causes, around, status, workflow: { metadata } }: ExplainInput): Why {
  const connection = causes?.[0]?.connection ?? status.home?.connection;
  const queues = around.queues?.filter(({ spec }) => spec.connection === connection) ?? [];
  // An unavailable queue says nothing about the runs of other queues.
  const related = queues.filter(
    (queue) =>
      reportedOutageOf(queue) === undefined ||
      status.steps?.some((step) => step.queue === queue.metadata.name) === true,
  );
  const command = related.map(connectionTrouble).find((cause) => cause !== undefined)?.command;
  return { cause: 'ConnectionNotReady', sentence: message, command: command ?? listQueuesCommand(metadata.namespace) };
}

function explainQueueMoved({ message, causes, around, workflow: { metadata } }: ExplainInput): Why {
  const queue = queueNamed(causes?.[0]?.queue, around);
  const command = causes && ((queue && leftBehindCause(queue)?.command) ?? listQueuesCommand(metadata.namespace));
  return { cause: 'TasksLeftBehind', sentence: message, ...defined({ command }) };
}

/** Handlers wait for workers as steps do, and as long. */
function explainFinalizing({ workflow, status, message, around }: ExplainInput): Why {
  const { cause } = stepActivitiesOf(status, around).find((each) => each.cause !== undefined) ?? {};
  const why =
    (cause === undefined || cause.cause === 'Unknown') && storedWaitOf(status) === undefined
      ? { sentence: `the outcome of the run is already decided: ${message}` }
      : withCause(
          'the outcome of the run is already decided, and only its handlers remain',
          whyRunning({ workflow, status, message }, around),
        );
  return { ...why, sentence: `${why.sentence}; cancel --handlers ends the run without waiting for its handlers` };
}

function describeRun(workflow: Workflow): string {
  return describeCommand(pluralOfRun(workflow), workflow.metadata);
}

/** Failures of tasks that no worker ever started, so that there are no logs. */
const neverBegan: ReadonlySet<string> = new Set(['WaitLimitExceeded', 'Expired', 'HandlerTimeout']);

/** Failures of a wait or a loop, which neither logs nor pools explain. */
const withoutTask: ReadonlySet<string> = new Set([
  'WaitLimitExceeded',
  'SignalRejected',
  'TooManyRepeats',
  'ConditionFailed',
]);

function failureCommand(failure: StepFailure | undefined, workflow: Workflow): string {
  const { metadata } = workflow;
  if (failure === undefined || (failure.task === undefined && withoutTask.has(failure.type)))
    return describeRun(workflow);
  if (neverBegan.has(failure.type)) return `kubectl arpeggio pools -n ${metadata.namespace}`;
  return pluginCommand('logs', metadata, '--failed');
}
