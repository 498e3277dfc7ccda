// Tells the current pod template of a Deployment from earlier ones, so that their errors are not reported as its own.
// The Deployment's status cannot: it quotes the first refusal for as long as any of its ReplicaSets is refused.
import type { Log } from '#core/base/log.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import type { Deployment, Pod } from '../observed-objects.ts';
import { isLivePod, podFactsOf } from '../workers/pod-facts.ts';
import { EventReader, lastTimeOf } from './event-reader.ts';

const revisionAnnotation = 'deployment.kubernetes.io/revision';
/** ReplicaSets are not watched. They are read again after as long as their Deployment has been unchanged, within these. */
const rereadAfter = { minMs: 2_000, maxMs: 60_000 };

/** It has the same fields as a Deployment, as far as the operator reads them. */
export type ReplicaSet = Deployment;

export interface ReplicaSets {
  readonly current: ReplicaSet;
  readonly earlier: readonly ReplicaSet[];
}

/** Why the API server refuses the pods of a Deployment or ReplicaSet. */
export function refusalOf({ status }: Deployment): string | undefined {
  return status?.conditions?.find((each) => each.type === 'ReplicaFailure' && each.status === 'True')?.message;
}

export function isOwnedBy({ metadata }: KubeObject, owner: KubeObject): boolean {
  return metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) === true;
}

/** Whether a pod is of an earlier template and not ready. What keeps it from starting may have been fixed. */
export function isSuperseded(pod: Pod, sets: ReplicaSets | undefined): boolean {
  return sets?.earlier.some((set) => isOwnedBy(pod, set)) === true && !podFactsOf(pod).isReady;
}

/** Whether the Deployment shows a refusal or an unready pod that may belong to an earlier template. */
export function mayShowEarlierErrors(deployment: Deployment, pods: readonly Pod[]): boolean {
  const { replicas = 0, updatedReplicas = 0 } = deployment.status ?? {};
  if (refusalOf(deployment) !== undefined) return true;
  return replicas > updatedReplicas && pods.some((pod) => isLivePod(pod) && !podFactsOf(pod).isReady);
}

/** Reads the ReplicaSets of one Deployment. */
export class ReplicaSetReader {
  readonly #deps: { readonly client: KubeClient; readonly log: Log };
  readonly #latestRefusal: LatestRefusal;
  #last: { version: string | undefined; sinceMs: number; untilMs: number; sets: ReplicaSets | undefined } | undefined;
  #hasWarned = false;

  constructor(deps: { readonly client: KubeClient; readonly log: Log }) {
    this.#deps = deps;
    this.#latestRefusal = new LatestRefusal(deps.client);
  }

  /** When the result of the last `read` expires. */
  get rereadAtMs(): number | undefined {
    return this.#last?.untilMs;
  }

  forget(): void {
    this.#last = undefined;
  }

  /** Resolves to undefined if the Deployment has no ReplicaSet yet, or the operator may not list ReplicaSets. */
  async read(deployment: Deployment, nowMs: number): Promise<ReplicaSets | undefined> {
    if (revisionOf(deployment) < 1) return undefined;
    const version = deployment.metadata.resourceVersion;
    const last = this.#last?.version === version ? this.#last : undefined;
    if (last !== undefined && nowMs < last.untilMs) return last.sets;
    const sinceMs = last?.sinceMs ?? nowMs;
    const untilMs = nowMs + Math.min(rereadAfter.maxMs, Math.max(rereadAfter.minMs, nowMs - sinceMs));
    const [current, ...earlier] = (await this.#list(deployment)).sort(
      (one, other) => revisionOf(other) - revisionOf(one),
    );
    this.#last = {
      version,
      sinceMs,
      untilMs,
      sets: current && { current: await this.#latestRefusal.update(current, nowMs), earlier },
    };
    return this.#last.sets;
  }

  async #list(deployment: Deployment): Promise<ReplicaSet[]> {
    const { namespace = '', name } = deployment.metadata;
    const labels = Object.entries({ ...deployment.spec?.selector?.matchLabels });
    const scope = {
      resource: resources.replicaSets,
      namespace,
      labelSelector: labels.map((each) => each.join('=')).join(),
    };
    try {
      const { objects } = await listObjects<ReplicaSet>(this.#deps.client, scope);
      return objects.filter((set) => isOwnedBy(set, deployment));
    } catch (error) {
      if (!isKubeError(error) || error.retryable) throw error;
      const message =
        'the operator cannot list ReplicaSets, so a release stays stuck at a full quota, and pools may report ' +
        'errors of earlier releases: grant that permission, as the chart does';
      if (!this.#hasWarned) this.#deps.log.warn({ namespace, name, err: error }, message);
      this.#hasWarned = true;
      return [];
    }
  }
}

function revisionOf({ metadata }: KubeObject): number {
  return Number(metadata.annotations?.[revisionAnnotation] ?? 0);
}

/**
 * Finds out why the API server refuses the pods of a ReplicaSet now. Its condition keeps the first refusal until all
 * its pods exist, so a later cause appears only in its events.
 */
class LatestRefusal {
  readonly #events: EventReader;

  constructor(client: KubeClient) {
    this.#events = new EventReader(client, 'FailedCreate');
  }

  /** Returns the ReplicaSet with the latest refusal in its condition, or unchanged if its events cannot be read. */
  async update(set: Deployment, nowMs: number): Promise<Deployment> {
    const condition = set.status?.conditions?.find(({ reason }) => reason === 'FailedCreate');
    if (condition === undefined) return set;
    const event = (await this.#events.read(set, nowMs)).at(-1);
    if (event?.note === undefined || lastTimeOf(event) < (condition.lastTransitionTime ?? '')) return set;
    const message = event.note.replace(/^.*?Error creating: /, '');
    return { ...set, status: { ...set.status, conditions: [{ ...condition, message }] } };
  }
}
