import { canvasQueueAnnotation } from './canvas-queue-annotation.ts';

/** Annotations of a Workflow that was created from the message of a Celery client. */
export const canvasAnnotations = {
  taskId: 'arpeggio.dev/celery-task-id',
  sendId: 'arpeggio.dev/celery-send-id',
  queue: canvasQueueAnnotation,
  isInner: 'arpeggio.dev/celery-sent-by-task',
  ignoresResult: 'arpeggio.dev/celery-ignore-result',
  ignoredResults: 'arpeggio.dev/celery-ignored-results',
  resultExpires: 'arpeggio.dev/celery-result-expires',
  largeBytes: 'arpeggio.dev/celery-canvas-bytes',
} as const;
