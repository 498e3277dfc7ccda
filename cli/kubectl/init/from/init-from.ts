// The command `kubectl arpeggio init --from`: converts existing Celery workers into TaskQueues and WorkerPools.
import { defined } from '#core/base/defined.ts';
import { isCredential, redacted } from '#core/celery/command-line/credentials.ts';
import { shellQuote } from '#core/why/suggested-commands.ts';
import { Unusable } from '../../../exit-code.ts';
import { readConnectionSecret } from '../../connection-secret.ts';
import { formatCommandError } from '../../format-error.ts';
import { isSet, textOption, type Invocation } from '../../invocation.ts';
import { withClusterFlags, type ClusterTarget } from '../../suggested-commands.ts';
import { describeApp } from '../describe-app.ts';
import { readGivenOptions, type GivenOptions } from '../init-options.ts';
import { entrypointComments } from '../pool-sections.ts';
import { findUrl } from './connection-command.ts';
import { convertedManifests } from './converted-manifests.ts';
import { findWorkers } from './find-workers.ts';
import { draftPools, type PoolDraft } from './pool-draft.ts';
import { readClusterSource, readFileSource } from './read-objects.ts';

type Arguments = Pick<Invocation, 'words' | 'options'>;

/** Returns the YAML. Throws `Unusable`. */
export async function convertFile(call: Arguments, path: string): Promise<string> {
  const given = readOptions(call);
  const file = await readFileSource(path);
  const namespaces = new Set(
    findWorkers(file, given.app !== undefined).workers.flatMap(({ workload }) => workload.metadata.namespace || []),
  );
  const asked = textOption(call, 'namespace');
  if (namespaces.size > 1 && !namespaces.has(asked ?? ''))
    throw new Unusable(`${file.name} has workers in the namespaces ${[...namespaces].join(', ')}; select one with -n`);
  const own = namespaces.size > 1 ? asked : [...namespaces][0];
  const source = {
    ...file,
    objects: file.objects.filter(({ metadata: { namespace } }) => !namespace || own === undefined || namespace === own),
  };
  const processes = findWorkers(source, given.app !== undefined);
  return convertedManifests(draftPools(processes, source.objects, given), {
    source,
    processes,
    connection: given.connection,
    kubectl: kubectlOf(call, asked ?? own),
  });
}

/** Returns the YAML. Throws `Unusable` and `KubeError`. */
export async function convertWorkload(call: Invocation, reference: string): Promise<string> {
  const given = readOptions(call);
  const source = await readClusterSource(call.cluster, reference);
  const processes = findWorkers(source, given.app !== undefined);
  const secret = await readConnectionSecret(call.cluster, given.connection);
  if (secret.is === 'Invalid') throw new Unusable(secret.problem);
  const drafts: PoolDraft[] = [];
  for (const draft of draftPools(processes, source.objects, given)) drafts.push(await inspected(call, draft, given));
  const brokers = drafts.map(({ worker }) => findUrl(worker, 'broker')?.value);
  const differs = secret.is === 'Valid' && brokers.some((url) => url !== secret.broker);
  const note = `CHOOSE: the Secret ${given.connection} exists, and may name another broker than the worker's. If so, run init again with --connection NAME.`;
  const notes = [...source.notes, ...(differs ? [note] : [])];
  return convertedManifests(drafts, {
    source: { ...source, notes },
    processes,
    connection: given.connection,
    kubectl: kubectlOf(call, call.cluster.namespace),
  });
}

function readOptions(call: Arguments): GivenOptions {
  if (call.words.length > 0) throw new Unusable('give either an image or --from, which takes the image of each worker');
  if (isSet(call, 'apply') || isSet(call, 'poolPerQueue'))
    throw new Unusable(
      '--from prints one pool for each worker, for you to review; leave out --apply and --pool-per-queue',
    );
  const given = readGivenOptions(call, '3m');
  const secret = given.pod.env?.find(({ name, value = '' }) => isCredential(name, value));
  if (secret !== undefined)
    throw new Unusable(`--env ${secret.name} seems to be a credential; put it into a Secret, and give --env-from`);
  return given;
}

/** The manifests are enough for a pool, so a failed inspection becomes a note. */
async function inspected(call: Invocation, draft: PoolDraft, given: GivenOptions): Promise<PoolDraft> {
  const { app, python, usesEntrypoint } = draft.command;
  if (app === undefined || call.options['inspect'] === false) return draft;
  try {
    const found = await describeApp(call, {
      ...given,
      ...defined({ python }),
      app,
      name: draft.name,
      pod: draft.pod,
      triesEntrypoint: usesEntrypoint,
    });
    return { ...draft, found, notes: [...draft.notes, ...entrypointComments(found)] };
  } catch (error) {
    const text = formatCommandError(error);
    if (text === undefined || call.signal.aborted) throw error;
    call.terminal.err(`warning: ${redacted(text)}\n`);
    return { ...draft, notes: [...draft.notes, `CHOOSE: the app did not load in a pod like the pool's: ${text}.`] };
  }
}

function kubectlOf(call: ClusterTarget, namespace: string | undefined): string {
  return withClusterFlags(call, {
    sentence: '',
    command: namespace === undefined ? 'kubectl' : `kubectl -n ${shellQuote(namespace)}`,
  }).command;
}
