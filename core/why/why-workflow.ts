// Implements `kubectl arpeggio why` for a Workflow or a CanvasRun: explains what it waits for or how it ended, and
// suggests a command, with one explanation for each reason of its Succeeded condition.
import type { WorkflowReason } from '#core/resources/reasons.ts';
import { canvasQueueAnnotation } from '#core/resources/canvas-queue-annotation.ts';
import type { StepFailure, WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { canvasBound } from './canvas-bound.ts';
import { describeCommand, doctorCommand, pluginCommand, pluralOfRun } from './commands.ts';
import { connectionTrouble, leftBehind } from './queue-trouble.ts';
import { withoutCommand } from './shown-cause.ts';
import { together } from './together.ts';
import { blockersOfRun, whereaboutsOf } from './waiting-steps.ts';
import { listQueues, noQueueCommand, queueNamed, routeConflictCommand } from './why-routing.ts';
import { whyRunning } from './why-running.ts';
import { behind, conditionOf, counted, type Surroundings, type Why } from './why.ts';
import { mayRunAgain } from './next-round.ts';

/**
 * The run's own status already gives a useful explanation. With the queues and pools of its namespace, the explanation
 * also names the cause there.
 */
export function whyWorkflow(workflow: Workflow, around: Surroundings = {}): Why {
  const { status } = workflow;
  const condition = conditionOf(workflow, 'Succeeded');
  if (condition === undefined || status === undefined)
    return { sentence: 'the operator has not begun it yet', command: doctorCommand(workflow.metadata) };
  if (asksForRound(workflow)) return { sentence: roundAsked, command: describeRun(workflow) };
  const seen: Seen = { workflow, status, message: withoutCommand(condition.message), around };
  const answer = answers[condition.reason as WorkflowReason] as ((seen: Seen) => Why) | undefined;
  const why = withBound(answer?.(seen) ?? { sentence: condition.message, command: describeRun(workflow) }, seen);
  const needsWorkers =
    status.finishedAt === undefined && condition.status === 'Unknown' && condition.reason !== 'Cancelling';
  return together([why, ...(needsWorkers ? blockersOfRun(status, around) : [])]);
}

/**
 * Mentions a canvas limit of the run's queue. A live run may be waiting for a canvas that the queue holds back, and is
 * itself part of the reason why others wait.
 */
function withBound(why: Why, { workflow, status, around }: Seen): Why {
  const queue = queueNamed(workflow.metadata.annotations?.[canvasQueueAnnotation], around);
  const bound = queue === undefined || status.finishedAt !== undefined ? undefined : canvasBound(queue);
  return bound === undefined || status.state === 'OperatorFull'
    ? why
    : { ...why, sentence: `${why.sentence}; ${bound.sentence}` };
}

/** The status still shows the earlier outcome, so only an Event can say that the new round is waiting. */
const roundAsked = 'spec.retryFailed was raised: it runs again as soon as the operator has room for it';

/** Whether the run has ended, and another round has been requested but has not begun. */
export function asksForRound({ spec, status = {} }: Workflow): boolean {
  const { retryFailed = 0, cancel = false } = spec as { readonly retryFailed?: number; readonly cancel?: boolean };
  return mayRunAgain({ spec, status }) && retryFailed > (status.retried ?? 0) && !cancel;
}

interface Seen {
  readonly workflow: Workflow;
  readonly status: WorkflowStatus;
  /** The message of the condition Succeeded. */
  readonly message: string;
  readonly around: Surroundings;
}

const remake = ({ message, workflow: { metadata } }: Seen): Why => ({
  sentence: message,
  command: `kubectl delete workflows.arpeggio.dev ${metadata.name} -n ${metadata.namespace}`,
});

const askDoctor = ({ message, workflow }: Seen): Why => ({
  sentence: message,
  command: doctorCommand(workflow.metadata),
});

const answers: Readonly<Record<WorkflowReason, (seen: Seen) => Why>> = {
  Pending: askDoctor,
  Running: ({ workflow, status, message, around }) => whyRunning({ workflow, status, message }, around),
  Finalizing: finalizingAnswer,
  Suspended: ({ workflow: { metadata }, status }) => ({
    sentence: `it is suspended; ${status.done ?? 0} of ${counted(status.total ?? 0, 'task')} done`,
    command: pluginCommand('resume', metadata),
  }),
  Cancelling: ({ message }) => ({ sentence: message }),
  Succeeded: ({ message, status, workflow }) => ({
    sentence: message,
    ...(status.failedHandler === undefined ? {} : { command: describeRun(workflow) }),
  }),
  Failed: ({ message, status, workflow }) => ({
    sentence: message,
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
  Invalid: remake,
  SpecChanged: remake,
  DataLost: remake,
  Restored: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: `kubectl arpeggio resubmit ${metadata.name} -n ${metadata.namespace}`,
  }),
  TemplateNotFound: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: `kubectl get workflowtemplates.arpeggio.dev -n ${metadata.namespace}`,
  }),
  NoQueue: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: noQueueCommand(message, metadata.namespace),
  }),
  RouteConflict: ({ message, around, workflow: { metadata } }) => ({
    sentence: message,
    command: routeConflictCommand(message, metadata.namespace, around),
  }),
  QueuesWithDifferentResults: ({ message, workflow: { metadata } }) => ({
    sentence: message,
    command: `kubectl get taskqueues.arpeggio.dev -n ${metadata.namespace} -o wide`,
  }),
  QueueMoved: movedAnswer,
  ConnectionNotReady: connectionAnswer,
  OperatorFull: ({ message }) => ({ sentence: message, command: 'kubectl get taskqueues.arpeggio.dev -A' }),
  OperatorError: ({ message }) => ({
    sentence: message,
    command: 'kubectl get pods -A -l app.kubernetes.io/name=arpeggio,app.kubernetes.io/component=operator',
  }),
  UnknownPlanVersion: askDoctor,
};

/** A TaskQueue of that connection knows more about it than the run does. */
function connectionAnswer({ message, around, status, workflow: { metadata } }: Seen): Why {
  const connection = /^connection (\S+):/.exec(message)?.[1] ?? status.home?.connection;
  const queues = around.queues?.filter(({ spec }) => spec.connection === connection) ?? [];
  const command = queues.map(connectionTrouble).find((cause) => cause !== undefined)?.command;
  return { cause: 'ConnectionNotReady', sentence: message, command: command ?? listQueues(metadata.namespace) };
}

function movedAnswer({ message, around, workflow: { metadata } }: Seen): Why {
  const queue = queueNamed(/^TaskQueue (\S+) has moved/.exec(message)?.[1], around);
  const command = (queue && leftBehind(queue)?.command) ?? listQueues(metadata.namespace);
  return { cause: 'TasksLeftBehind', sentence: message, command };
}

/** Handlers wait for workers as steps do. */
function finalizingAnswer({ workflow, status, message, around }: Seen): Why {
  const { cause } = whereaboutsOf(status, around).find((each) => each.cause !== undefined) ?? {};
  if (cause === undefined || cause.cause === 'Unknown') return { sentence: `its outcome is fixed: ${message}` };
  return behind('its outcome is fixed', whyRunning({ workflow, status, message }, around));
}

function describeRun(workflow: Workflow): string {
  return describeCommand(pluralOfRun(workflow), workflow.metadata);
}

/** Failures of tasks that no worker ever started, so that there are no logs. */
const neverBegan: ReadonlySet<string> = new Set(['WaitLimitExceeded', 'Expired', 'HandlerTimeout']);

function failureCommand(failure: StepFailure | undefined, workflow: Workflow): string {
  const { metadata } = workflow;
  if (failure === undefined) return describeRun(workflow);
  if (neverBegan.has(failure.type)) return `kubectl arpeggio pools -n ${metadata.namespace}`;
  return pluginCommand('logs', metadata, '--failed');
}
