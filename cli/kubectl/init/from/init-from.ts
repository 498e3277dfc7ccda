// The command `kubectl arpeggio init --from`: converts existing Celery workers into TaskQueues and WorkerPools.
import { defined } from '#core/base/defined.ts';
import { isCredential, redacted } from '#core/celery/command-line/credentials.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { Unusable } from '../../../exit-code.ts';
import { readConnectionSecret } from '../../connection-secret.ts';
import { formatCommandError } from '../../format-error.ts';
import { isSet, textOption, type Invocation } from '../../invocation.ts';
import { withClusterFlags, type ClusterTarget } from '../../suggested-commands.ts';
import { describeApp } from '../describe-app.ts';
import { readGivenOptions, type GivenOptions } from '../init-options.ts';
import { entrypointNotices } from '../pool-sections.ts';
import { findUrl } from './connection-command.ts';
import { withoutSidecarBeats } from './convert-beat.ts';
import { convertedManifests, type Converted } from './converted-manifests.ts';
import { findWorkers, type Process } from './find-workers.ts';
import { decision, remark, type Notice } from '../notices.ts';
import { draftPools, type DraftOptions, type PoolDraft } from './pool-draft.ts';
import type { Broker } from './queue-coverage.ts';
import { readClusterSource, readFileSource, type Source } from './read-objects.ts';
import { askForDescription, askForQueues, noShell, readRunningPods } from './running-containers.ts';
import { concurrencyOfWorker, queuesOfWorker, withoutSharedAnswers } from './running-workers.ts';
import { titleOf, workloadsOf } from './workload.ts';

type Arguments = Pick<Invocation, 'words' | 'options'>;

/** Throws `Unusable`. */
export async function convertFile(call: Arguments, path: string): Promise<Converted> {
  const given = readOptions(call);
  const file = withSelection(await readFileSource(path), call.options['worker'] as readonly string[] | undefined);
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
    namespace: asked ?? own,
    follows: given.follows,
  });
}

function withSelection(file: Source, names: readonly string[] | undefined): Source {
  const titles = workloadsOf(file.objects).map(titleOf);
  const selected = names?.flatMap((name) => {
    const matches = titles.filter((title) => title === name || title.endsWith(`/${name}`));
    if (matches.length === 0)
      throw new Unusable(`--worker ${name}: ${file.name} has only ${titles.join(', ') || 'no workloads'}`);
    return matches;
  });
  return { ...file, ...defined({ selected }) };
}

/** Throws `Unusable` and `KubeError`. */
export async function convertWorkload(call: Invocation, reference: string): Promise<Converted> {
  const given = readOptions(call);
  if (call.options['worker'] !== undefined)
    throw new Unusable(`--worker is for a file, and ${reference} is one workload`);
  const source = await readClusterSource(call.cluster, reference);
  const pods = call.options['inspect'] === false ? undefined : await readRunningPods(call, source.workload, 1);
  const { containers: running, unread = new Map<string, string>() } = { ...(pods?.ok && pods.value[0]) };
  const withoutShell = [...unread.keys()].filter((name) => unread.get(name) === noShell);
  const found = findWorkers({ ...source, withoutShell, running }, given.app !== undefined);
  const processes = withoutSidecarBeats(found, given.follows);
  const connections = await readBrokers(call, given.connection);
  const drafts: PoolDraft[] = [];
  for (const draft of draftPools(processes, source.objects, given))
    drafts.push(
      await inspected(
        call,
        withGivenQueues(await withAnswer(call, draft, processes.workers, connections), given),
        given,
      ),
    );
  const [failure] =
    pods?.ok === false ? [pods.error] : processes.workers.flatMap(({ container }) => unread.get(container.name) ?? []);
  const notices = [
    ...source.notices,
    ...remark(failure !== undefined && `The worker's options are those of the manifest: ${failure}.`),
    ...connections.flatMap(({ broker }) => connectionNotices(processes.workers, given.connection, broker)),
  ];
  const { namespace } = call.cluster;
  return convertedManifests(drafts, {
    source: { ...source, notices },
    processes,
    connection: given.connection,
    kubectl: kubectlOf(call, namespace),
    namespace,
    follows: given.follows,
  });
}

/** Empty if the Secret cannot be read. Throws `Unusable` if it is invalid. */
async function readBrokers({ cluster }: Invocation, connection: string): Promise<readonly Broker[]> {
  const secret = await readConnectionSecret(cluster, connection);
  if (secret.is === 'Invalid') throw new Unusable(secret.problem);
  return secret.is === 'Valid' ? [{ broker: secret.broker ?? '', keyPrefix: secret.keyPrefix }] : [];
}

/** A URL that the settings compute is compared later, by can-stop. */
function connectionNotices(workers: readonly Process[], connection: string, broker: string): readonly Notice[] {
  return decision(
    workers.some((worker) => (findUrl(worker, 'broker')?.value ?? broker) !== broker) &&
      `the Secret ${connection} exists, and may name another broker than the worker's. If so, run init again with --connection NAME.`,
  );
}

/** Adds what the running worker says about its queues, its concurrency and its app. */
async function withAnswer(
  call: Invocation,
  draft: PoolDraft,
  workers: readonly Process[],
  connections: readonly Broker[],
): Promise<PoolDraft> {
  const { worker, command, notices } = draft;
  if (worker.running === undefined) return draft;
  const asked = await askForQueues(call, worker, command.app, connections);
  if (!asked.ok)
    return { ...draft, notices: [...notices, ...remark(`The worker was not asked for its queues: ${asked.error}.`)] };
  const report = withoutSharedAnswers(asked.value, workers);
  const all = queuesOfWorker(worker, report)?.queues;
  const { hostname } = worker.running.container;
  const isOfPod = (name: string): boolean => name.includes(hostname);
  const ofPod = (all ?? []).map(({ name }) => name).filter(isOfPod);
  return {
    ...draft,
    ...defined({ runningQueues: all?.filter(({ name }) => !isOfPod(name)), urls: report.urls }),
    command: {
      ...command,
      app: report.app ?? command.app,
      queues: command.queues?.filter((name) => !isOfPod(name)),
      concurrency: command.concurrency ?? concurrencyOfWorker(worker, report),
    },
    notices: [
      ...notices,
      ...decision(
        ofPod.length > 0 && `each old pod has a queue of its own, such as ${ofPod[0]}, which the pool does not serve.`,
      ),
    ],
  };
}

function withGivenQueues(draft: PoolDraft, { queues }: GivenOptions): PoolDraft {
  const { runningQueues: _running, ...others } = draft;
  return queues === undefined ? draft : { ...others, command: { ...draft.command, queues } };
}

function readOptions(call: Arguments): DraftOptions {
  if (call.words.length > 0) throw new Unusable('give either an image or --from, which takes the image of each worker');
  if (isSet(call, 'apply') || isSet(call, 'poolPerQueue'))
    throw new Unusable(
      '--from prints one pool for each worker, for you to review; leave out --apply and --pool-per-queue',
    );
  const given = readGivenOptions(call, '3m');
  const secret = given.pod.env?.find(({ name, value = '' }) => isCredential(name, value));
  if (secret !== undefined)
    throw new Unusable(`--env ${secret.name} seems to be a credential; put it into a Secret, and give --env-from`);
  const replacesCommand = given.app !== undefined || given.python !== undefined || !given.triesEntrypoint;
  return { ...given, follows: isSet(call, 'follow'), replacesCommand };
}

/** The manifests are enough for a pool, so a failed inspection becomes a notice. */
async function inspected(call: Invocation, draft: PoolDraft, given: GivenOptions): Promise<PoolDraft> {
  const { app, python, usesEntrypoint } = draft.command;
  if (app === undefined || call.options['inspect'] === false) return draft;
  if (draft.form === 'Attached') return describedBeside(call, draft, app);
  try {
    const found = await describeApp(call, {
      ...given,
      ...defined({ python }),
      app,
      name: draft.name,
      pod: draft.pod,
      triesEntrypoint: usesEntrypoint,
    });
    return { ...draft, found, notices: [...draft.notices, ...entrypointNotices(found)] };
  } catch (error) {
    const text = formatCommandError(error);
    if (text === undefined || call.signal.aborted) throw error;
    call.terminal.err(`warning: ${redacted(text)}\n`);
    return {
      ...draft,
      notices: [...draft.notices, ...decision(`the app did not load in a pod like the pool's: ${text}.`)],
    };
  }
}

async function describedBeside(call: Invocation, draft: PoolDraft, name: string): Promise<PoolDraft> {
  const { worker, command, notices } = draft;
  const app = await askForDescription(call, worker, name);
  return app.ok
    ? { ...draft, found: { app: app.value, python: command.python ?? ['python'], usesEntrypoint: false } }
    : { ...draft, notices: [...notices, ...remark(`The app was not loaded beside the worker: ${app.error}.`)] };
}

function kubectlOf(call: ClusterTarget, namespace: string | undefined): string {
  return withClusterFlags(call, {
    sentence: '',
    command: namespace === undefined ? 'kubectl' : `kubectl -n ${shellQuote(namespace)}`,
  }).command;
}
