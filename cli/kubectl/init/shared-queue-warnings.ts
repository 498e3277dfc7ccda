// Part of `kubectl arpeggio init`: warns if a generated pool would serve a queue that a pool of another app serves.
import { plainLine } from '#core/base/plain-text.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { sharedQueueTroubles } from '#core/why/pools/shared-queues.ts';
import type { ObjectIdentity, ObservedPool, ObservedQueue } from '#core/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { parseManifests } from '../../manifest/parse-manifests.ts';
import { readWhyContext } from '../find-objects.ts';
import type { Invocation } from '../invocation.ts';

/** Judges the namespace as it would be with `manifests` applied. Objects that the user may not list are left out. */
export async function warnOfSharedQueues(call: Invocation, manifests: string): Promise<void> {
  const { namespace } = call.cluster;
  const existing = await readWhyContext(call, namespace);
  const objects = parseManifests({ name: 'init', text: manifests }).manifests.map(({ value }) => value as KubeObject);
  const generated = <T>(kind: string, defaults: object = {}): T[] =>
    objects
      .filter((object) => object.kind === kind)
      .map(({ metadata, spec }: KubeObject & { readonly spec?: object }) => {
        return { metadata: { ...metadata, namespace }, spec: { ...defaults, ...spec } } as T;
      });
  const ownPools = generated<ObservedPool>('WorkerPool');
  const context = {
    queues: withReplaced(existing.queues, generated<ObservedQueue>('TaskQueue', { connection: defaultConnectionName })),
    pools: withReplaced(existing.pools, ownPools),
  };
  const sentences = ownPools.flatMap((pool) => sharedQueueTroubles(pool, context)).map(({ why }) => why.sentence);
  for (const sentence of new Set(sentences)) call.terminal.err(`warning: with these objects, ${plainLine(sentence)}\n`);
}

function withReplaced<T extends { readonly metadata: ObjectIdentity }>(
  existing: readonly T[] | undefined,
  generated: readonly T[],
): readonly T[] {
  const names = new Set(generated.map(({ metadata }) => metadata.name));
  return [...(existing ?? []).filter(({ metadata }) => !names.has(metadata.name)), ...generated];
}
