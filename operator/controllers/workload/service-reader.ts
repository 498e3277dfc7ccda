// Finds the Services that select the pods of a WorkerPool with `spec.workloadRef`.
import { canonicalJson } from '#core/base/json-text.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { selects, type Labels } from '../../desired/attached-beat.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** Services are listed and not watched, because they change rarely and the operator has no other use for them. */
export const listServicesEveryMs = 300_000;

interface Service extends KubeObject {
  readonly spec?: { readonly selector?: Labels };
}

/** Remembers the Services that select one kind of pod. */
export class ServiceReader {
  #known: { readonly labels: string; readonly atMs: number; readonly services: readonly Service[] } | undefined;

  /** Throws `KubeError`. */
  async selecting(
    namespace: string,
    labels: Labels,
    { client, nowMs, term }: ControllerDeps,
  ): Promise<readonly Service[]> {
    const now = { labels: canonicalJson(labels), atMs: nowMs() };
    if (this.#known?.labels === now.labels && now.atMs < this.#known.atMs + listServicesEveryMs)
      return this.#known.services;
    const { objects } = await listObjects<Service>(client, { resource: resources.services, namespace }, term);
    this.#known = { ...now, services: objects.filter(({ spec }) => selects({ ...spec?.selector }, labels)) };
    return this.#known.services;
  }
}
