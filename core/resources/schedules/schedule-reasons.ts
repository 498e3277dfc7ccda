// The reasons that appear in a CronWorkflow's status, each with its documentation.

/** Reasons of a CronWorkflow's condition Ready, shown as STATE. */
export const cronWorkflowReasons = {
  Scheduled: 'The next run begins at its time.',
  Waiting: 'A run is due, and waits until an earlier one has ended.',
  Skipping: 'Times are skipped, because an earlier run has not ended; the message names it.',
  Stuck:
    'Times are skipped or wait behind a run that has taken over twice as long as the kept runs that succeeded, and at least 30 s; the message names it.',
  Failing:
    'Runs begin at their times, and the latest two or more ended without success; the message has the last error.',
  Suspended: 'spec.suspend is true: no run begins.',
  Invalid: 'The spec has a mistake, and no run begins; the message names the place.',
  TemplateNotReady: 'The template is missing, has a mistake, or does not take these values. A run that is due waits.',
  Refused: 'The API server refused the Workflow of a run, for example because of a quota. The operator tries again.',
  TooManyRunning: 'A run is due, and waits because 100 earlier ones have not ended.',
} as const;

/** Reasons why a scheduled time of a CronWorkflow was skipped. */
export const skipReasons = {
  Missed: 'The operator did not start it in time, usually because it was down, and spec.missed did not make up for it.',
  TooLate: 'It could not begin within spec.startingDeadline.',
  Overlap: 'An earlier run had not ended.',
  Suspended: 'spec.suspend was true.',
  Edited: 'The times of the schedule were changed before it began, and the new ones do not include it.',
  Invalid: 'The spec had a mistake.',
  TemplateNotReady: 'The template could not be used for as long as the run waited.',
  Refused: 'The API server refused its Workflow for as long as the run waited.',
  TooManyRunning: '100 earlier runs had not ended for as long as the run waited.',
} as const;

export type CronWorkflowReason = keyof typeof cronWorkflowReasons;
export type SkipReason = keyof typeof skipReasons;
