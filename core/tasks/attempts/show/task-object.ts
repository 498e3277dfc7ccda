// Helpers for the data API objects that are built from recorded task attempts (TaskAttempt, TaskFailure, TaskSummary,
// TaskWorker): their metadata, URL-safe names, and the formatting of times.
import { hashFraction } from '#core/base/hash-fraction.ts';
import { defined } from '#core/base/defined.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { isoOf } from '#core/base/iso-date.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { Release } from '../aggregate/recorded-attempt.ts';

/** Builds the `apiVersion`, `kind` and `metadata` of an object. */
export function taskObject<Kind extends string>(kind: Kind, namespace: string, name: string): ApiObject<Kind> {
  const metadata = { name, namespace, uid: `${namespace}.${name}`, creationTimestamp: null, labels: {} };
  return { apiVersion: dataApiGroupVersion, kind, metadata };
}

/** Returns an object name that is safe in a URL path. It ends with a hash if `task` alone would not be unique. */
export function safeObjectName(task: string, discriminator = ''): string {
  const safe = task.replaceAll(/[^\w.-]|^\./g, '_');
  if (safe === task && task !== '' && discriminator === '') return task;
  const hash = Math.floor(hashFraction(`${task}\n${discriminator}`) * 2 ** 32);
  return `${safe}-${hash.toString(16).padStart(8, '0')}`;
}

export function timeOf(ms: number): string {
  return isoOf(Math.floor(ms)).replace(/000\+00:00$/, 'Z');
}

export function secondsOf(ms: number): number {
  return Math.max(0, Math.round(ms)) / 1_000;
}

/** Formats seconds for a table cell. */
export function secondsText(seconds: number | undefined): string | undefined {
  return seconds === undefined ? undefined : formatDuration(seconds * 1_000);
}

/** Returns the fields of a release that are known. */
export function shownRelease({ pool, revision, image }: Release): Partial<Release> {
  return defined({ pool: pool || undefined, revision: revision || undefined, image: image || undefined });
}
