// Writes the WorkerPool of one converted worker, with a comment for each choice and for each field that it lacks.
import { defined } from '#core/base/defined.ts';
import { isCredential, redacted } from '#core/celery/command-line/credentials.ts';
import { reservedAnnotation, reservedLabel } from '#core/resources/worker-pool/worker-labels.ts';
import { formatObjectYaml, type SpecSection } from '../../../manifest/commented-yaml.ts';
import { batchingOf } from '../batching.ts';
import type { PodFields } from '../init-options.ts';
import { beatProbesOf, passingProbe, policyComments } from '../policy-fields.ts';
import { commandOf, envSection, poolTypeOf } from '../pool-sections.ts';
import { isRedis, schemeOf } from './connection-command.ts';
import { convertContainer } from './convert-pod.ts';
import { scalingSection } from './convert-scaling.ts';
import { ContainerReader, type CredentialSecret } from './credentials.ts';
import type { Process } from './find-workers.ts';
import { fitToSchema } from './fit-to-schema.ts';
import type { PoolDraft } from './pool-draft.ts';
import { titleOf, withoutDefaults, type Fields, type SourceObject } from './workload.ts';

export interface PoolContext {
  /** The names of the pool's TaskQueues. */
  readonly queues: readonly string[];
  readonly beat: Process | undefined;
  readonly objects: readonly SourceObject[];
  readonly secret: CredentialSecret;
  readonly kubectl: string;
}

const maxConcurrency = 1_000;

/** The queues that the worker consumes, by their names in the broker, with its Broadcast queues. */
export function consumedQueuesOf({ command, found, worker }: PoolDraft): readonly string[] {
  const ofScript =
    command.isPartial && found?.app.queues.map(({ name }) => name).concat(found.app.broadcastQueues ?? []);
  const all = command.queues ?? (ofScript || found?.app.consumedQueues) ?? [defaultQueueOf(worker)];
  return [...new Set(all)].filter((name) => !command.excludedQueues.includes(name));
}

/** Airflow replaces Celery's default queue. */
export function defaultQueueOf({ command, variables }: Process): string {
  if (command.options.get('--app')?.startsWith('airflow.') !== true) return 'celery';
  return variables.get('AIRFLOW__OPERATORS__DEFAULT_QUEUE')?.value ?? 'default';
}

export function poolYaml(draft: PoolDraft, context: PoolContext): string {
  const notes = [...draft.notes, ...policyComments(draft.found), ...unknownNotes(draft)];
  const results = resultsOf(draft, notes);
  const { image, ...pod } = withoutCredentials(draft, results.keep.length > 0, context, notes);
  const { concurrency, ...execution } = executionOf(draft, notes);
  const batching = draft.found && batchingOf(draft.found.app, consumedQueuesOf(draft));
  const { celery, ...head } = fitToSchema(
    {
      queues: context.queues,
      runtime: 'Celery',
      image,
      concurrency,
      ...batching?.fields,
      ...defined({ prefetch: draft.command.prefetch }),
      celery: withoutDefaults({
        app: draft.command.app ?? 'CHOOSE',
        ...execution,
        ...results,
        ...appFieldsOf(draft, results.keep),
      }),
    },
    notes,
  );
  const sections: readonly SpecSection[] = [
    {
      comments: [...new Set(notes)].toSorted(
        (one, other) => Number(one.startsWith('CHOOSE')) - Number(other.startsWith('CHOOSE')),
      ),
      fields: head,
    },
    { under: 'celery', fields: celery as Fields, ...beatSection(draft, context.beat) },
    scalingSection(draft.worker.workload, context.objects),
    { fields: withoutDefaults(pod) },
    metadataSection(draft),
  ];
  return formatObjectYaml(
    'WorkerPool',
    draft.name,
    sections.map((each) => ({ ...each, comments: (each.comments ?? []).map(redacted) })),
  );
}

function unknownNotes({ command, found }: PoolDraft): readonly string[] {
  const queues =
    found === undefined
      ? 'the default queue. If the app sets task_queues or task_default_queue, give'
      : 'the queues of the app. To select others, give';
  return [
    ...(command.app === undefined
      ? ['CHOOSE: set celery.app to the value of celery -A, or run init again with --app.']
      : []),
    ...(command.queues === undefined
      ? [`CHOOSE: the command names no queues, so the pool serves ${queues} --queue.`]
      : []),
  ];
}

function appFieldsOf(draft: PoolDraft, keep: readonly string[]): Fields {
  const { found, command } = draft;
  const needsHome =
    found === undefined ? /poetry|pipenv|\/\.local\//.test(draft.worker.command.program.join()) : found.app.needsHome;
  const { usesEntrypoint } = found ?? command;
  return {
    command: found === undefined ? command.python : commandOf(found),
    keep: [...keep, ...(usesEntrypoint ? ['Entrypoint'] : []), ...(needsHome ? ['Home'] : [])],
    remoteControl: 'Pool',
    consumeBroadcasts:
      found?.app.hasBroadcasts === true
        ? consumedQueuesOf(draft).some((name) => found.app.broadcastQueues?.includes(name))
        : undefined,
  };
}

/** A backend that is not known stays the app's own, so that its clients find their results in any case. */
function resultsOf(draft: PoolDraft, notes: string[]): { keep: readonly string[]; resultsWithoutBackend?: string } {
  const scheme = schemeOf(draft, 'results');
  if (scheme === '' || scheme === 'disabled')
    return { keep: [], ...(!draft.command.isPartial && { resultsWithoutBackend: 'Discard' }) };
  if (scheme === undefined)
    notes.push("CHOOSE: if the app's result backend is a Redis, remove ResultBackend from celery.keep.");
  if (isRedis(scheme ?? '')) return { keep: [] };
  if (draft.worker.command.options.has('--result-backend'))
    notes.push('CHOOSE: add the value of --result-backend to env, as CELERY_RESULT_BACKEND.');
  return { keep: ['ResultBackend'] };
}

function executionOf(draft: PoolDraft, notes: string[]): Fields {
  const {
    maxTasksPerChild,
    maxMemoryPerChild,
    pool = draft.found && poolTypeOf(draft.found.app),
    ...celery
  } = draft.command.celery;
  const limits = defined({ maxTasksPerChild, maxMemoryPerChild });
  const isPrefork = pool === undefined || pool === 'prefork';
  if (!isPrefork && Object.keys(limits).length > 0)
    notes.push('Not carried over: --max-tasks-per-child and --max-memory-per-child: only prefork has children.');
  if (pool === 'solo') notes.push('concurrency: a solo worker runs one task at a time.');
  return { pool, ...(isPrefork && limits), ...celery, concurrency: pool === 'solo' ? 1 : concurrencyOf(draft, notes) };
}

function concurrencyOf({ command, found }: PoolDraft, notes: string[]): number {
  const known = command.concurrency ?? found?.app.concurrency ?? 0;
  if (known === 0)
    notes.push(
      "CHOOSE: concurrency. Unless the app sets worker_concurrency, Celery took the number of the node's CPUs.",
    );
  if (known > maxConcurrency)
    notes.push(`CHOOSE: concurrency was ${known}, and a pod runs at most ${maxConcurrency} tasks. Add pods.`);
  return Math.min(known || 2, maxConcurrency);
}

function withoutCredentials(
  { pod: own, found, worker }: PoolDraft,
  keepsResults: boolean,
  { secret, kubectl }: PoolContext,
  notes: string[],
): PodFields {
  const pod = { ...own, ...found?.policyFields };
  const { comments = [], fields } = envSection({ pod }, keepsResults);
  const readerOf = (name: string) => new ContainerReader(kubectl, worker.workload, name);
  const [sidecars, initContainers] = [pod.sidecars, pod.initContainers].map((all) =>
    all?.map((each) => secret.takeFrom(each, readerOf(each.name), `${each.name}.`)),
  );
  const safe = secret.takeFrom(
    { ...pod, ...fields, ...defined({ sidecars, initContainers }) },
    readerOf(worker.container.name),
    '',
  );
  notes.push(...comments, ...secret.notes);
  return safe;
}

function beatSection({ worker, found, command }: PoolDraft, beat: Process | undefined): SpecSection {
  if (beat === undefined)
    return {
      comments: found?.app.hasSchedule === true ? ['The app has a beat schedule, which this pool does not run.'] : [],
    };
  const title = titleOf(beat.workload);
  const comments = [
    `The beat of ${title}. Uncomment it in one pool, and only when the old beat has stopped, because two beats send everything twice.`,
  ];
  const probes = ['livenessProbe', 'readinessProbe'].filter((field) => field in beat.container);
  if (probes.length > 0)
    comments.push(
      "Its probes are replaced by ones that always pass, for policies: a pool's beat has other files and processes.",
    );
  const passing = Object.fromEntries(probes.map((field) => [field, passingProbe((found ?? command).python)]));
  const fields = { scheduler: schedulerOf(beat), ...passing, ...beatProbesOf(found) };
  if (beat.command.role === 'worker') return { comments, suggested: { beat: defined(fields) } };
  const { resources, ...container } = convertContainer(beat.container, []);
  const { nodeSelector, tolerations, containers, ...pod } = beat.workload.spec.template.spec;
  const ofWorker = { ...convertContainer(worker.container, []), ...worker.workload.spec.template.spec };
  const left = [
    ...Object.keys(withoutDefaults({ ...container, ...pod }, ofWorker)).filter(
      (key) => !['name', 'command', 'args', ...probes].includes(key),
    ),
    ...containers
      .filter((each) => each !== beat.container && beat.workload !== worker.workload)
      .map(({ name }) => `container ${name}`),
    ...[...beat.command.options.keys()].filter(
      (option) => !/^--(app|scheduler|statedb|broker|queues|concurrency|pool|prefetch-multiplier)$/.test(option),
    ),
    ...[beat.command.script, ...beat.command.others.map((words) => words.join(' '))]
      .filter(Boolean)
      .map((line) => `command ${line}`),
  ];
  if (left.length > 0)
    comments.push(
      `CHOOSE: a pool's beat has the pod of its workers and its own command. Not carried over from ${title}: ${left.join(', ')}.`,
    );
  return { comments, suggested: { beat: withoutDefaults({ ...fields, resources, nodeSelector, tolerations }) } };
}

/** `-S` is the scheduler of beat, but the state file of a worker. */
export function schedulerOf({ command: { options, role } }: Process): string | undefined {
  return options.get('--scheduler') ?? (role === 'worker' ? undefined : options.get('--statedb'));
}

/** They are only suggested: a pool with a key that the chart does not allow runs no pods. */
function metadataSection({ worker, pod }: PoolDraft): SpecSection {
  const { labels, annotations } = worker.workload.spec.template.metadata;
  const left: string[] = [];
  const usable = (all: Record<string, string>, reserved: RegExp) =>
    Object.fromEntries(
      Object.entries(all).filter(([key, value]) => {
        const isUsable = !reserved.test(key) && !/checksum|restartedAt/.test(key) && !isCredential('', value);
        if (!isUsable) left.push(key);
        return isUsable;
      }),
    );
  const suggested = withoutDefaults({
    podLabels: withoutDefaults(usable(labels, reservedLabel), pod.podLabels),
    podAnnotations: usable(annotations, reservedAnnotation),
  });
  const comments = [
    "CHOOSE: Services, NetworkPolicies, budgets and monitors that select the old pods miss the pool's. Select arpeggio.dev/pool there, or add " +
      "the labels and annotations that you need, and list them in the chart's allowedPodLabels and allowedPodAnnotations.",
    ...(left.length === 0
      ? []
      : [`Not carried over: ${left.join(', ')}. These keys are reserved, only restart pods, or hold credentials.`]),
  ];
  return { comments, suggested };
}
