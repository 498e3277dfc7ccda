// Writes the WorkerPool of one converted worker, with a comment for each decision that is left to the user.
import { defined } from '#core/base/defined.ts';
import { isCredential, redacted } from '#core/celery/command-line/credentials.ts';
import { reservedAnnotation, reservedLabel, selectorOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import { formatObjectYaml, type SpecSection } from '../../../manifest/commented-yaml.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { batchingOf } from '../batching.ts';
import { policyNotices } from '../policy-fields.ts';
import { commandOf, envFields, poolSections, poolTypeOf, type Kept } from '../pool-sections.ts';
import { rateLimitAdvice } from '../rate-limits.ts';
import { isRedis, schemeOf } from './connection-command.ts';
import { suggestedBeat } from './convert-beat.ts';
import { scalingSection } from './convert-scaling.ts';
import { ContainerReader, type CredentialSecret } from './credentials.ts';
import type { Process } from './find-workers.ts';
import { fitToSchema } from './fit-to-schema.ts';
import { workloadRefOf } from './follow-workload.ts';
import { allOf, decision, decisionComments, remark, type Notice, type WithNotices } from '../notices.ts';
import type { PoolDraft } from './pool-draft.ts';
import { selects, titleOf, withoutDefaults, type Fields, type SourceObject } from './workload.ts';

export interface PoolContext {
  /** The names of the pool's TaskQueues. */
  readonly queues: readonly string[];
  readonly beat: Process | undefined;
  readonly objects: readonly SourceObject[];
  readonly secret: CredentialSecret;
  readonly kubectl: string;
  readonly namespace: string | undefined;
}

const maxConcurrency = 1_000;

/** The queues that the worker consumes, by their names in the broker, with its Broadcast queues. None if not known. */
export function consumedQueuesOf({ runningQueues, command, found, form }: PoolDraft): readonly string[] {
  const running = runningQueues?.map(({ name }) => name);
  const ofSettings = command.isPartial || form === 'Attached' ? undefined : found?.app.consumedQueues;
  // The order of -Q matters with queue_order_strategy: priority.
  const named = command.queues?.filter((name) => running?.includes(name) ?? true);
  const all = [...(named ?? running ?? ofSettings ?? []), ...(running ?? [])];
  return [...new Set(all)].filter((name) => !command.excludedQueues.includes(name));
}

export function isBroadcastQueue({ found, runningQueues = [] }: PoolDraft, name: string): boolean {
  return (
    found?.app.broadcastQueues?.includes(name) === true ||
    runningQueues.some((each) => each.name === name && each.isBroadcast)
  );
}

/** The notices that need a decision are also comments in the YAML. */
export function poolYaml(draft: PoolDraft, context: PoolContext): WithNotices<string> {
  const { found, worker, overrides } = draft;
  const results = resultsOf(draft);
  const pod = podOf(draft, results.value.keep.length > 0, context);
  const fields = workerFieldsOf(draft, results.value);
  const queues = queuesOf(draft, context.queues);
  const { queues: _queues, runtime: _runtime, image: _image, workloadRef: _ref, celery, ...size } = fields.value;
  const beat = context.beat && draft.form !== 'Attached' ? suggestedBeat(draft, context.beat) : undefined;
  const scaling = sizeOf(draft, context.objects);
  const notices = [
    ...unknownNotices(draft),
    ...[queues, draft, results, fields, pod, scaling].flatMap((each) => each.notices),
    ...(beat?.notices ?? []),
  ].map((notice) => ({ ...notice, text: redacted(notice.text) }));
  const source = overrides === undefined ? { image: draft.pod.image } : { workloadRef: workloadRefOf(worker) };
  const sections = poolSections({
    head: { comments: decisionComments(notices), fields: { queues: queues.value, runtime: 'Celery', ...source } },
    celery: { ...fieldsOf(celery), ...(context.beat && !beat && { beat: {} }) },
    ...(beat && { suggestedInCelery: beat.value }),
    app: found?.app,
    accelerator: draft.pod.accelerator,
    rest: [{ fields: size }, ...scaling.value, ...pod.value],
    isBrief: overrides !== undefined,
  });
  return { value: formatObjectYaml('WorkerPool', draft.name, sections, context.namespace), notices };
}

function sizeOf(draft: PoolDraft, objects: readonly SourceObject[]) {
  const { form, worker, overrides, found } = draft;
  const rateLimit = found && rateLimitAdvice(found.app, consumedQueuesOf(draft));
  if (form !== 'BeatOnly') return scalingSection(worker.workload, objects, overrides !== undefined, rateLimit);
  const comments = ['This pool only runs the beat, which needs celery.app.'];
  return { value: [{ comments, fields: { replicas: 0 } }], notices: [] };
}

/** The API server refuses the name CHOOSE. */
function queuesOf({ worker: { running, workload } }: PoolDraft, known: readonly string[]) {
  if (known.length > 0) return { value: known, notices: [] };
  const wayOut = running
    ? 'create the connection and run init again, which then asks the worker there'
    : `let --from ${titleOf(workload)} ask a running worker`;
  const text = `the worker's queues are not known. Give init --queue NAME for each, or ${wayOut}.`;
  return { value: ['CHOOSE'], notices: decision(text) };
}

/** One decision covers all else that the command does not show. */
function unknownNotices(draft: PoolDraft): readonly Notice[] {
  const { script } = draft.worker.command;
  const sentences = [
    script === undefined
      ? concurrencyOf(draft) === undefined &&
        "the command does not show concurrency (the app's worker_concurrency, or else the number of the node's CPUs). Check the guess below."
      : `${script || "the image's own command"} may hide options of the worker, or start a beat, and the pool does not run it. Check concurrency and celery.pool.`,
    draft.command.app === undefined && 'Set celery.app to the value of celery -A, or run init again with --app.',
    script !== undefined && !draft.overrides && 'With --follow, the pool runs the command itself.',
  ].filter((each) => each !== false);
  return decision(draft.form !== 'Attached' && sentences.length > 0 && sentences.join(' '));
}

function concurrencyOf(draft: PoolDraft): number | undefined {
  return poolOf(draft) === 'solo' ? 1 : (draft.command.concurrency ?? draft.found?.app.concurrency ?? undefined);
}

/** Each process would load its own copy of a model onto the first GPU. */
function guessedConcurrencyOf({ pod }: PoolDraft): number {
  return pod.accelerator === undefined ? 2 : 1;
}

interface Results {
  readonly keep: readonly Kept[];
  readonly resultsWithoutBackend?: string;
}

/** A backend that is not known stays the app's own, so that its clients find their results in any case. */
function resultsOf(draft: PoolDraft): WithNotices<Results> {
  const scheme = schemeOf(draft, 'results');
  if (scheme === '' || scheme === 'disabled')
    return { value: { keep: [], ...(!draft.command.isPartial && { resultsWithoutBackend: 'Discard' }) }, notices: [] };
  if (isRedis(scheme ?? '')) return { value: { keep: [] }, notices: [] };
  const notices = [
    ...remark(
      scheme === undefined && "If the app's result backend is a Redis, you can remove ResultBackend from celery.keep.",
    ),
    ...decision(
      draft.worker.command.options.has('--result-backend') &&
        draft.form !== 'Attached' &&
        'add the value of --result-backend to env, as CELERY_RESULT_BACKEND.',
    ),
  ];
  return { value: { keep: ['ResultBackend'] }, notices };
}

function poolOf({ command, found }: PoolDraft): unknown {
  return command.celery['pool'] ?? (found && poolTypeOf(found.app));
}

/** The fields that say how Celery runs, without those that the schema refuses. */
function workerFieldsOf(draft: PoolDraft, results: Results): WithNotices<Fields> {
  const { command, found } = draft;
  const known = concurrencyOf(draft) ?? guessedConcurrencyOf(draft);
  const own = draft.form === 'Attached' ? attachedFieldsOf(draft) : commandFieldsOf(draft);
  const keep = [results.keep, own.value['keep'] ?? []].flat();
  const consumesBroadcasts = consumedQueuesOf(draft).some((name) => isBroadcastQueue(draft, name));
  const consumeBroadcasts = !consumesBroadcasts && found?.app.hasBroadcasts === true ? false : undefined;
  const fitted = fitToSchema({
    queues: ['default'],
    runtime: 'Celery',
    ...(draft.form === 'Attached' ? { workloadRef: workloadRefOf(draft.worker) } : { image: draft.pod.image }),
    concurrency: Math.min(known, maxConcurrency),
    ...(found && batchingOf(found.app, consumedQueuesOf(draft)).fields),
    ...defined({ prefetch: command.prefetch }),
    celery: withoutDefaults({ ...own.value, ...results, keep, consumeBroadcasts }),
  });
  const notices = [
    ...own.notices,
    ...decision(
      known > maxConcurrency && `concurrency was ${known}, and a pod runs at most ${maxConcurrency} tasks. Add pods.`,
    ),
  ];
  return { value: fitted.value, notices: [...notices, ...fitted.notices] };
}

/** The command decides the pool type. A pod needs longer to stop with greenlets, so the pool must know those. */
function attachedFieldsOf(draft: PoolDraft): WithNotices<Fields> {
  return { value: { pool: ['gevent', 'eventlet'].find((each) => each === poolOf(draft)) }, notices: [] };
}

/** The fields of `spec.celery` that replace the container's command. */
function commandFieldsOf(draft: PoolDraft): WithNotices<Fields> {
  const { found, command } = draft;
  const { maxTasksPerChild, maxMemoryPerChild, args } = command.celery;
  const limits = defined({ maxTasksPerChild, maxMemoryPerChild });
  const pool = poolOf(draft);
  const isPrefork = pool === undefined || pool === 'prefork';
  const { usesEntrypoint } = found ?? command;
  const value = {
    app: command.app ?? 'CHOOSE',
    pool,
    ...(isPrefork && limits),
    args,
    keep: [...(usesEntrypoint ? ['Entrypoint'] : []), ...(keepsHome(draft) ? ['Home'] : [])],
    command: found === undefined ? command.python : commandOf(found),
  };
  const isLost = !isPrefork && Object.keys(limits).length > 0;
  return {
    value,
    notices: remark(
      isLost && 'Not carried over: --max-tasks-per-child and --max-memory-per-child: only prefork has children.',
    ),
  };
}

/**
 * A pool's HOME is /tmp, where the app would miss its packages, and its models in ~/.cache. A pod that follows a
 * Deployment always keeps its HOME.
 */
function keepsHome({ found, worker, pod, overrides }: PoolDraft): boolean {
  if (overrides !== undefined) return false;
  const needsPackages = found?.app.needsHome ?? /poetry|pipenv|\/\.local\//.test(worker.command.program.join());
  // The image may have files in the home of its own user.
  return needsPackages || hasMountInHome(worker) || (pod.runAsUser ?? -1) === worker.running?.process?.user;
}

function hasMountInHome({ container, running }: Process): boolean {
  const home = running?.container.variables['HOME']?.replace(/^\/(root)?$/, '') || '/home';
  return container.volumeMounts.some(({ mountPath }) => `${mountPath}/`.startsWith(`${home}/`));
}

function podOf(draft: PoolDraft, keepsResults: boolean, context: PoolContext): WithNotices<readonly SpecSection[]> {
  const { found, worker, overrides } = draft;
  if (overrides !== undefined) return { value: [{ fields: overrides }], notices: [] };
  const { image: _image, ...pod } = { ...draft.pod, ...found?.policyFields };
  const env = envFields({ pod }, keepsResults);
  const readerOf = (name: string) => new ContainerReader(context.kubectl, worker.workload, name);
  const withoutCredentials = (all: typeof pod.sidecars | typeof pod.initContainers = []) =>
    allOf(all.map((each) => context.secret.takeFrom(each, readerOf(each.name), `${each.name}.`)));
  const sidecars = withoutCredentials(pod.sidecars);
  const initContainers = withoutCredentials(pod.initContainers);
  const safe = context.secret.takeFrom(
    { ...pod, ...env.value, sidecars: sidecars.value, initContainers: initContainers.value },
    readerOf(worker.container.name),
    '',
  );
  const metadata = metadataSection(draft);
  const inRoot = worker.container.volumeMounts.find(({ mountPath }) => /^\/root(\/|$)/.test(mountPath));
  return {
    value: [{ fields: withoutDefaults(safe.value) }, metadata.value],
    notices: [
      ...policyNotices(found),
      ...env.notices,
      ...decision(
        inRoot !== undefined &&
          `${inRoot.mountPath} is not in the HOME of the pool's user. Mount it elsewhere, and set HOME in env.`,
      ),
      ...[sidecars, initContainers, safe, metadata].flatMap(({ notices }) => notices),
      ...networkPolicyNotices(draft, context.objects),
    ],
  };
}

/** A policy may select the old pods as its subject, or as the peers of other pods. */
function networkPolicyNotices({ name, worker, pod }: PoolDraft, objects: readonly SourceObject[]): readonly Notice[] {
  const { labels } = worker.workload.spec.template.metadata;
  const ofPool = { ...pod.podLabels, ...selectorOfPool(name) };
  const missesPool = (value: unknown): boolean =>
    typeof value === 'object' &&
    Object.entries(value ?? {}).some(([key, item]) =>
      key === 'podSelector' ? selects(fieldsOf(item), labels) && !selects(fieldsOf(item), ofPool) : missesPool(item),
    );
  const names = objects
    .filter(({ kind, spec }) => kind === 'NetworkPolicy' && missesPool(spec))
    .map(({ metadata }) => metadata.name);
  return decision(
    names.length > 0 &&
      `the NetworkPolicy ${names.join(', ')} selects the old pods, and not the pool's. Add podLabels, or select arpeggio.dev/pool there.`,
  );
}

/** They are only suggested: a pool with a key that the chart does not allow runs no pods. */
function metadataSection({ worker, pod }: PoolDraft): WithNotices<SpecSection> {
  const { labels, annotations } = worker.workload.spec.template.metadata;
  const usable = (all: Record<string, string>, reserved: RegExp) =>
    Object.fromEntries(
      Object.entries(all).filter(
        ([key, value]) => !reserved.test(key) && !/checksum|restartedAt/.test(key) && !isCredential('', value),
      ),
    );
  const podLabels = usable(labels, reservedLabel);
  const podAnnotations = usable(annotations, reservedAnnotation);
  const left = Object.keys({ ...labels, ...annotations }).filter((key) => !(key in podLabels || key in podAnnotations));
  const suggested = withoutDefaults({ podLabels: withoutDefaults(podLabels, pod.podLabels), podAnnotations });
  const comment =
    "For Services, policies and monitors. Arpeggio's allowedPodLabels and allowedPodAnnotations must list the keys.";
  return {
    value: { comments: Object.keys(suggested).length === 0 ? [] : [comment], suggested },
    notices: [
      ...remark(
        "Services, budgets and monitors that select the old pods miss the pool's. Select arpeggio.dev/pool there, or add podLabels.",
      ),
      ...remark(
        left.length > 0 &&
          `Not carried over: ${left.join(', ')}. These keys are reserved, only restart pods, or hold credentials.`,
      ),
    ],
  };
}
