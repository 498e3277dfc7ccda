// The `kubectl arpeggio init` command: runs the user's image in a temporary pod to inspect its Celery app, then prints
// or applies TaskQueues and WorkerPools for it.
import { plainLine } from '#core/base/plain-text.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { sharedQueueTroubles } from '#core/reports/why/pools/shared-queues.ts';
import type { ObjectIdentity, ObservedPool, ObservedQueue } from '#core/reports/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { Unusable } from '../../exit-code.ts';
import { parseManifests } from '../../manifest/parse-manifests.ts';
import { readConnectionSecret } from '../connection-secret.ts';
import { readWhyContext } from '../find-objects.ts';
import { isSet, textOption, type Invocation, type CommandHandler } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { appManifests } from './app-manifests.ts';
import { applyApp, assertCanApply } from './apply-app.ts';
import { describeApp, inspectImageFiles } from './describe-app.ts';
import { convertWorkload } from './from/init-from.ts';
import { readInitOptions } from './init-options.ts';

/** The YAML goes to stdout, and everything else to stderr. */
export const initApp: CommandHandler = async (call) => {
  const from = textOption(call, 'from');
  // By default these signals would end the process at once, and leave the pod behind.
  const ended = new AbortController();
  for (const signal of ['SIGTERM', 'SIGHUP']) process.once(signal, () => ended.abort());
  try {
    const stoppable = { ...call, signal: AbortSignal.any([call.signal, ended.signal]) };
    if (from === undefined) return await initImage(stoppable);
    const { manifests, instructions } = await convertWorkload(stoppable, from);
    await warnOfSharedQueues(call, manifests);
    call.terminal.out(manifests);
    call.terminal.err(instructions);
    return pluginExitCodes.Succeeded;
  } catch (error) {
    if (ended.signal.aborted) return pluginExitCodes.Terminated;
    throw error;
  }
};

async function initImage(call: Invocation): Promise<number> {
  const options = readInitOptions(call);
  if (isSet(call, 'apply')) await assertCanApply(call, options);
  const secret = await readConnectionSecret(call.cluster, options.connection);
  if (secret.is === 'Invalid') throw new Unusable(secret.problem);
  const described = await describeApp(call, options);
  const found = { ...described, files: await inspectImageFiles(call, options, described) };
  const manifests = appManifests(found, { ...options, namespace: call.cluster.namespace });
  await warnOfSharedQueues(call, manifests);
  if (isSet(call, 'apply')) return applyApp(call, found, options);
  call.terminal.out(manifests);
  return pluginExitCodes.Succeeded;
}

/**
 * Warns if a generated pool would serve a queue that a pool of another app serves. Judges the namespace as it would be
 * with `manifests` applied. Objects that the user may not list are left out.
 */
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
