/**
 * The reasons of a TaskQueue's condition TakesCanvases, each with its documentation. Only a queue that accepts canvases
 * from Celery clients has this condition. It says whether a limit keeps new canvases from starting.
 */
export const takesCanvasesReasons = {
  NoneHeld: 'No limit is delaying new canvases.',
  Paused: 'The operator starts no canvases from the queue, because spec.paused is true.',
  MaxRunning: 'Canvases are waiting in the queue, because canvases.maxRunning is reached.',
  TooManyRuns: 'Canvases are waiting, because the queue has reached the maximum number of unfinished runs.',
  TooManyBytes: "Canvases are waiting, because the queue's unfinished canvases together have reached the size limit.",
  OperatorFull: 'Canvases from the queue are waiting until the operator has enough free memory.',
  WorkflowsForbidden:
    'Canvases are waiting in the queue, because a quota or a missing permission prevents creating their Workflows.',
  SealKeyMissing: 'The operator has no key for sealing, so canvases get no Workflow, and those with a limit wait.',
} as const;

export type TakesCanvasesReason = keyof typeof takesCanvasesReasons;
export type CanvasLimitReason = Exclude<TakesCanvasesReason, 'NoneHeld' | 'Paused' | 'SealKeyMissing'>;
