// The reasons that appear in a CronWorkflow's status, each with its documentation.

/** Reasons of a CronWorkflow's condition Ready, shown as STATE. */
export const cronWorkflowReasons = {
  Scheduled: 'The next run will start at its scheduled time.',
  Waiting: 'A run is due, and waits until an earlier one has ended.',
  Skipping: 'Runs are being skipped, because an earlier run has not ended; the message names it.',
  Stuck:
    'Runs are being skipped or delayed by an unfinished run that is unusually slow; the message names it. It ' +
    'has taken at least 30 s, and over twice as long as the successful runs that are still kept.',
  Failing: 'Runs start on schedule, but the latest two or more did not succeed; the message has the last error.',
  Suspended: 'spec.suspend is true: no run begins.',
  Invalid: 'The spec is invalid, so no runs start; the message names the field.',
  TemplateNotReady:
    'The WorkflowTemplate is missing, is invalid, or does not accept the parameter values. A run that is due ' +
    'waits.',
  Refused: 'The API server refused the Workflow of a run, for example because of a quota. The operator tries again.',
  TooManyRunning: 'A run is due, and waits because 100 earlier ones have not ended.',
} as const;

/** Reasons why a scheduled time of a CronWorkflow was skipped. */
export const skipReasons = {
  Missed:
    'The operator missed the scheduled time, usually because it was down, and spec.missed did not allow a late ' +
    'start.',
  TooLate: 'The run could not start within spec.startingDeadline.',
  Overlap: 'An earlier run had not ended.',
  Suspended: 'spec.suspend was true.',
  Edited: 'The schedule was changed before the run started, and the new schedule does not include that time.',
  Invalid: 'The spec was invalid.',
  TemplateNotReady: 'The WorkflowTemplate could not be used for as long as the run waited.',
  Refused: "The API server refused the run's Workflow for as long as the run waited.",
  TooManyRunning: '100 earlier runs were still unfinished for as long as the run waited.',
} as const;

export type CronWorkflowReason = keyof typeof cronWorkflowReasons;
export type SkipReason = keyof typeof skipReasons;
