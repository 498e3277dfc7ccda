// Records Kubernetes Events for the operator's controllers, on a best-effort basis, with deduplication and rate limits.
import { randomUUID } from 'node:crypto';
import { stringifyJson } from '#core/base/json-text.ts';
import type { Log } from '#core/base/log.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { KubeClient } from './client.ts';
import { microTime } from './micro-time.ts';
import type { KubeObject } from './object.ts';
import { apiVersionOf, collectionPath, objectPath, type Resource, resources } from './resource.ts';

/**
 * A Kubernetes event, as `kubectl describe` shows it. Nothing may depend on it, and it never contains arguments or
 * results.
 */
export interface KubeEventInput {
  readonly resource: Resource;
  readonly regarding: KubeObject;
  readonly type: 'Normal' | 'Warning';
  /** One CamelCase word. */
  readonly reason: string;
  /** The action that was done or tried, as one CamelCase word. */
  readonly action: string;
  readonly message: string;
}

interface Series {
  readonly name: string;
  count: number;
  sentAtMs: number;
}

/** Within this time, a repeated event only increases the count of the first one. */
const seriesWindowMs = 10 * 60_000;
/** The shortest time between two updates of a count. */
const countUpdateIntervalMs = 30_000;
/** The token bucket of each object holds this many events, and refills at one a minute. */
const burst = 20;
const maxSeries = 1_000;
/** Beyond this many simultaneous writes, events are dropped, except the first few of each namespace. */
const maxWrites = 64;
const guaranteedWritesPerNamespace = 4;
/** The API server accepts up to 1,024 bytes in an Event's `note`. This limit stays below that. */
const maxNoteBytes = 1_000;

export interface EventRecorderOptions {
  readonly client: KubeClient;
  /** The name of the pod that reports. */
  readonly instance: string;
  readonly log: Log;
  /** Milliseconds since 1970. Default: the clock of this machine. */
  readonly nowMs?: () => number;
  /** Returns random text for names. Default: UUIDs. */
  readonly newId?: () => string;
}

/**
 * Writes Kubernetes events. Repeated events are counted instead of written again, their number is limited for each
 * object and in total, and callers never wait for a write.
 */
export class EventRecorder {
  readonly #options: EventRecorderOptions;
  readonly #series = new Map<string, Series>();
  readonly #tokenBuckets = new Map<string, { left: number; atMs: number }>();
  readonly #writes = new Set<Promise<void>>();
  readonly #writesByNamespace = new Map<string, number>();

  constructor(options: EventRecorderOptions) {
    this.#options = options;
  }

  recordEvent(event: KubeEventInput): void {
    const { nowMs: clock = Date.now, newId = randomUUID } = this.#options;
    const nowMs = clock();
    const key = [event.regarding.metadata.uid, event.type, event.reason, event.message].join('\n');
    const series = this.#series.get(key);
    if (series !== undefined && nowMs - series.sentAtMs < seriesWindowMs) {
      series.count += 1;
      if (nowMs - series.sentAtMs >= countUpdateIntervalMs) this.#writeCount(event, series, nowMs);
      return;
    }
    if (this.#isBusy(namespaceOf(event)) || !this.#takeToken(event.regarding.metadata.uid ?? '', nowMs)) return;
    const name = `${event.regarding.metadata.name.slice(0, 200)}.${newId().slice(0, 13)}`;
    remember(this.#series, key, { name, count: 1, sentAtMs: nowMs });
    this.#write(event, {
      method: 'POST',
      path: collectionPath(resources.events, namespaceOf(event)),
      body: stringifyJson(this.#eventOf(event, name, nowMs)),
    });
  }

  /** Resolves when all writes have ended. */
  async settled(): Promise<void> {
    while (this.#writes.size > 0) await Promise.all(this.#writes);
  }

  #writeCount(event: KubeEventInput, series: Series, nowMs: number): void {
    series.sentAtMs = nowMs;
    this.#write(event, {
      method: 'PATCH',
      path: objectPath(resources.events, { namespace: namespaceOf(event), name: series.name }),
      contentType: 'application/merge-patch+json',
      body: stringifyJson({ series: { count: series.count, lastObservedTime: microTime(nowMs) } }),
    });
  }

  #eventOf(event: KubeEventInput, name: string, nowMs: number): object {
    const { metadata } = event.regarding;
    return {
      apiVersion: apiVersionOf(resources.events),
      kind: resources.events.kind,
      metadata: { name, namespace: namespaceOf(event) },
      eventTime: microTime(nowMs),
      reportingController: 'arpeggio.dev/operator',
      reportingInstance: this.#options.instance.slice(0, 128),
      action: event.action,
      reason: event.reason,
      regarding: {
        apiVersion: apiVersionOf(event.resource),
        kind: event.resource.kind,
        name: metadata.name,
        namespace: namespaceOf(event),
        uid: metadata.uid,
        resourceVersion: metadata.resourceVersion,
      },
      note: truncateMessage(plainLine(event.message)),
      type: event.type,
    };
  }

  #write(event: KubeEventInput, request: Parameters<KubeClient['call']>[0]): void {
    const { client, log } = this.#options;
    const writing = client.call(request).then(
      () => undefined,
      (error: unknown) => log.debug({ reason: event.reason, err: error }, 'a Kubernetes Event could not be written'),
    );
    this.#writes.add(writing);
    this.#count(namespaceOf(event), 1);
    void writing.finally(() => {
      this.#writes.delete(writing);
      this.#count(namespaceOf(event), -1);
    });
  }

  #isBusy(namespace: string): boolean {
    return (
      this.#writes.size >= maxWrites && (this.#writesByNamespace.get(namespace) ?? 0) >= guaranteedWritesPerNamespace
    );
  }

  #count(namespace: string, by: number): void {
    const writes = (this.#writesByNamespace.get(namespace) ?? 0) + by;
    if (writes > 0) this.#writesByNamespace.set(namespace, writes);
    else this.#writesByNamespace.delete(namespace);
  }

  #takeToken(uid: string, nowMs: number): boolean {
    const known = this.#tokenBuckets.get(uid) ?? { left: burst, atMs: nowMs };
    const left = Math.min(burst, known.left + (nowMs - known.atMs) / 60_000);
    remember(this.#tokenBuckets, uid, { left: Math.max(left - 1, 0), atMs: nowMs });
    return left >= 1;
  }
}

/** Cuts the text to `maxNoteBytes` without splitting a character. */
function truncateMessage(text: string): string {
  const bytes = Buffer.from(text);
  if (bytes.length <= maxNoteBytes) return text;
  // In UTF-8, every byte of a character after the first has the form 10xxxxxx.
  let end = maxNoteBytes;
  while (((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return bytes.toString('utf8', 0, end);
}

function namespaceOf(event: KubeEventInput): string {
  return event.regarding.metadata.namespace ?? 'default';
}

/** Adds an entry, and drops the oldest one when there are too many. */
function remember<V>(map: Map<string, V>, key: string, value: V): void {
  map.delete(key);
  map.set(key, value);
  const oldest = map.size > maxSeries ? map.keys().next().value : undefined;
  if (oldest !== undefined) map.delete(oldest);
}
