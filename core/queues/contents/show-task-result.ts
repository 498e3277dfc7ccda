// Converts an entry of Celery's result backend into a TaskResult object of the data API, and defines its columns in
// `kubectl get`.
import { readableJson } from '#core/base/plain-text.ts';
import { shorten } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { isoOf } from '#core/base/iso-date.ts';
import {
  decodeResultMeta,
  formatExceptionArguments,
  statusOf,
  type StoredResult,
} from '#core/celery/results/result-meta.ts';
import { hasInlineValue } from '#core/celery/values/inline-value.ts';
import { neutralizeReferences } from '#core/celery/values/large-value.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import type { ApiObject } from './api-object.ts';
import { ageText, type Column } from './table.ts';

export type TaskResult = ApiObject<'TaskResult'> & TaskResultFields;

/** A result as it was read from Redis. */
export interface RawResult {
  readonly id: string;
  readonly bytes: number;
  /** The complete text, or only its beginning. */
  readonly text: string;
  readonly isWhole: boolean;
  readonly expiresAtMs: number | undefined;
}

export interface ShowResultOptions {
  readonly namespace: string;
  readonly workflow: string | undefined;
  /** Maximum number of characters of the result that are shown. */
  readonly maxCharacters: number;
}

export function showTaskResult(raw: RawResult, options: ShowResultOptions): TaskResult {
  const { namespace, workflow, maxCharacters } = options;
  const { id: name, bytes, expiresAtMs } = raw;
  const decoded = raw.isWhole ? decodeResultMeta(raw.text) : undefined;
  return {
    apiVersion: dataApiGroupVersion,
    kind: 'TaskResult',
    metadata: { name, namespace, uid: name, creationTimestamp: null, labels: {} },
    state: statusOf(raw.text) ?? '',
    ...(decoded?.ok === true ? outcomeOf(decoded.value, maxCharacters) : {}),
    ...(decoded?.ok === false ? { error: decoded.error.message } : {}),
    bytes,
    ...defined({ workflow, expirationTime: expiresAtMs === undefined ? undefined : timeOf(expiresAtMs) }),
  };
}

function outcomeOf(result: StoredResult, maxCharacters: number): Partial<TaskResultFields> {
  const { status: state, excType, excMessageText, traceback, dateDone, worker } = result;
  const message = formatExceptionArguments(excMessageText);
  const error = excType === undefined ? undefined : `${excType}${message === '' ? '' : `: ${message}`}`;
  return {
    state,
    ...defined({
      result: error === undefined ? readableJson(neutralizeReferences(result.resultText), maxCharacters) : undefined,
      hasArrays: hasInlineValue(result.resultText) || undefined,
      error: error && shorten(error, maxCharacters),
      traceback: traceback === null ? undefined : shorten(traceback, maxCharacters),
      doneTime: dateDone ?? undefined,
      worker,
    }),
  };
}

function timeOf(ms: number): string {
  return isoOf(Math.floor(ms / 1000) * 1000).replace(/\.0+\+00:00$/, 'Z');
}

export const taskResultColumns: readonly Column<TaskResult>[] = [
  { name: 'State', description: "Celery's state of the task.", cell: ({ state }) => state },
  {
    name: 'Done',
    description: 'Time since the task ended.',
    cell: ({ doneTime }, nowMs) => (doneTime === undefined ? '' : ageText(doneTime, nowMs)),
  },
  { name: 'Workflow', description: 'The Workflow that the task belongs to.', cell: ({ workflow }) => workflow },
  { name: 'Worker', priority: 1, description: 'The worker that ran the task.', cell: ({ worker }) => worker },
  {
    name: 'Result',
    priority: 1,
    description: 'What the task returned, or its error.',
    cell: ({ result, error }) => error ?? result,
  },
];
