/**
 * The reasons of a TaskQueue's condition TakesCanvases, each with its documentation. Only a queue that accepts canvases
 * from Celery clients has this condition. It says whether a limit keeps new canvases from starting.
 */
export const takesCanvasesReasons = {
  NoneHeld: 'No bound holds a canvas back.',
  Paused: 'spec.paused is true.',
  MaxRunning: 'Canvases wait in the queue, because as many run as canvases.maxRunning allows.',
  TooManyRuns: 'Canvases wait in the queue, because it has as many live runs as one queue may have.',
  TooManyBytes: 'Canvases wait in the queue, because those of its live runs are too large together.',
  OperatorFull: "Runs of the queue wait for the operator's memory.",
  WorkflowsForbidden: 'Canvases wait in the queue, because a quota or a missing right forbids their Workflows.',
} as const;

export type TakesCanvasesReason = keyof typeof takesCanvasesReasons;
export type CanvasLimitReason = Exclude<TakesCanvasesReason, 'NoneHeld' | 'Paused'>;
