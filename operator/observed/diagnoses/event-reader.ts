// Reads the Kubernetes events of an object, for causes that its status does not show.
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';

/** The API server scans all events of the namespace for each list. */
const rereadAfterMs = 15_000;

export interface ObservedEvent extends KubeObject {
  readonly note?: string;
  readonly deprecatedFirstTimestamp?: string;
  readonly deprecatedLastTimestamp?: string;
}

/** Reads the events with one reason, and caches those of the last object. */
export class EventReader {
  readonly #client: KubeClient;
  readonly #reason: string;
  #last: { uid: string; atMs: number; events: readonly ObservedEvent[] } | undefined;

  constructor(client: KubeClient, reason: string) {
    this.#client = client;
    this.#reason = reason;
  }

  /** The oldest first. If they cannot be read, those of the last reading. */
  async read({ metadata }: KubeObject, nowMs: number): Promise<readonly ObservedEvent[]> {
    const { namespace = '', uid = '' } = metadata;
    if (this.#last?.uid === uid && nowMs < this.#last.atMs + rereadAfterMs) return this.#last.events;
    const last = { uid, atMs: nowMs, events: this.#last?.uid === uid ? this.#last.events : [] };
    this.#last = last;
    const fieldSelector = `regarding.uid=${uid},reason=${this.#reason}`;
    try {
      const scope = { resource: resources.events, namespace, fieldSelector };
      const { objects } = await listObjects<ObservedEvent>(this.#client, scope);
      last.events = objects.sort((one, other) => lastTimeOf(one).localeCompare(lastTimeOf(other)));
    } catch (error) {
      // Events only add detail, so an API server that fails must not fail the reconciliation.
      if (!isKubeError(error)) throw error;
    }
    return last.events;
  }
}

export function lastTimeOf({ deprecatedLastTimestamp }: ObservedEvent): string {
  return deprecatedLastTimestamp ?? '';
}
