// Collects what the manifests and the user's options say about the pool of each worker, before the app is inspected.
import { defined } from '#core/base/defined.ts';
import { optionVariables } from '#core/celery/command-line/celery-command.ts';
import { Unusable } from '../../../exit-code.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import type { GivenOptions, PodFields } from '../init-options.ts';
import { poolVariables, type InspectedApp } from '../pool-sections.ts';
import { whyNotAttachable } from './attach-obstacles.ts';
import { convertCommand, type ConvertedCommand } from './convert-command.ts';
import { convertPod, lastOfEachName } from './convert-pod.ts';
import { claimNotices, replacedClaimsOf } from './convert-volumes.ts';
import type { FoundProcesses, Process } from './find-workers.ts';
import { fitToSchema } from './fit-to-schema.ts';
import { copyNotices, followedPodNotices, isFollowable } from './follow-workload.ts';
import { decision, remark, type Notice, type WithNotices } from '../notices.ts';
import type { ConsumedQueue, QueueReport } from './running-workers.ts';
import { titleOf, withoutDefaults, type Container, type SourceObject } from './workload.ts';

export interface PoolDraft {
  readonly name: string;
  readonly worker: Process;
  readonly command: ConvertedCommand;
  /** The copy of the pod. These fields may have literal credentials. */
  readonly pod: PodFields;
  /** The pod fields of a pool that follows its Deployment. Absent for a pool that is a copy. */
  readonly overrides?: Partial<PodFields>;
  /** `Attached` keeps the container's command. `BeatOnly` has no workers, and runs the beat of another container. */
  readonly form?: 'Attached' | 'BeatOnly';
  readonly urls?: NonNullable<QueueReport['urls']>;
  /** The queues that the running worker consumes. */
  readonly runningQueues?: readonly ConsumedQueue[];
  readonly notices: readonly Notice[];
  readonly found?: InspectedApp;
}

export type DraftOptions = GivenOptions & {
  readonly follows: boolean;
  /** Whether a pool that follows its workload gets `celery.app` in any case. */
  readonly replacesCommand: boolean;
};

/** In a pool, Celery would take these options from their variables, and contradict the pool's fields. */
const refusedVariables = ['--autoscale', '--exclude-queues', '--beat', '--purge'].flatMap(
  (each) => optionVariables[each] ?? [],
);
const defaultDrainSeconds = 3_600;

/** Throws `Unusable`. */
export function draftPools(
  processes: FoundProcesses,
  objects: readonly SourceObject[],
  given: DraftOptions,
): readonly PoolDraft[] {
  const foreign = objects.filter(
    ({ kind, metadata }) =>
      kind === 'Deployment' && fieldsOf(metadata['labels'])['app.kubernetes.io/managed-by'] !== 'arpeggio',
  );
  const taken = new Set(foreign.flatMap(({ metadata: { name } }) => [name, name.replace(/-beat$/, '')]));
  if (taken.has(given.name ?? ''))
    throw new Unusable(
      `--name ${given.name}: the pool or its beat would have the name of an existing Deployment; choose another`,
    );
  const draftOf = (worker: Process, suffix: string, options: DraftOptions): PoolDraft => {
    const base = given.name ?? `${worker.workload.metadata.name.slice(0, 48).replaceAll('.', '-')}-pool`;
    const { notices, ...draft } = draftPool(freeName(base + suffix, taken), worker, processes, options);
    return { ...draft, notices: [...notices, ...claimNotices(worker, objects)] };
  };
  return processes.workers.flatMap((worker) => {
    const draft = draftOf(worker, '', given);
    const isBeside = ({ workload, container }: Process) =>
      workload === worker.workload && container !== worker.container;
    return draft.form === 'Attached' && processes.beats.some(isBeside)
      ? [draft, { ...draftOf(worker, '-clock', { ...given, replacesCommand: true }), form: 'BeatOnly' }]
      : [draft];
  });
}

function draftPool(name: string, worker: Process, processes: FoundProcesses, given: DraftOptions) {
  const converted = convertCommand(worker);
  const command = {
    ...converted.value,
    ...defined({ app: given.app, python: given.python, queues: given.queues }),
    usesEntrypoint: converted.value.usesEntrypoint && given.triesEntrypoint,
  };
  const sidecars = worker.workload.spec.template.spec.containers.filter(
    (each) => ![...processes.workers, ...processes.beats].some(({ container }) => container === each),
  );
  const copy = copyPod(name, { worker, command, sidecars }, given);
  const draft = { name, worker, command, pod: copy.value };
  if (given.follows && isFollowable(worker.workload))
    return { ...draft, ...following(worker, converted, processes, given) };
  const notices = [
    ...copyNotices(worker.workload, given.follows),
    ...workloadNotices(worker),
    ...converted.notices,
    ...copy.notices,
  ];
  return { ...draft, notices };
}

function following(
  worker: Process,
  converted: WithNotices<ConvertedCommand>,
  processes: FoundProcesses,
  given: DraftOptions,
): Pick<PoolDraft, 'form' | 'overrides' | 'notices'> {
  const obstacle = given.replacesCommand ? undefined : whyNotAttachable(worker, processes);
  const isAttached = !given.replacesCommand && obstacle === undefined;
  const claims = replacedClaimsOf(worker);
  const volumes = claims.value as NonNullable<PodFields['volumes']>;
  const graceSeconds = Number(worker.workload.spec.template.spec['terminationGracePeriodSeconds']);
  const drain = graceSeconds > defaultDrainSeconds && { drainTimeout: `${graceSeconds}s` };
  const overrides = withGiven(
    { ...(!isAttached && overridesOf(worker, converted.value)), ...drain, volumes },
    given.pod,
  );
  const notices = [
    ...remark(obstacle !== undefined && `celery.app replaces the container's command, because ${obstacle}.`),
    ...(isAttached ? [] : converted.notices),
    ...claims.notices,
    ...followedPodNotices(worker, isAttached, overrides.runAsUser !== undefined),
  ];
  return { ...(isAttached && { form: 'Attached' }), overrides, notices };
}

function copyPod(
  name: string,
  { worker, command, sidecars }: Pick<PoolDraft, 'worker' | 'command'> & { readonly sidecars: readonly Container[] },
  given: GivenOptions,
): WithNotices<PodFields> {
  const dropped = [...refusedVariables, optionVariables['--prefetch-multiplier']];
  const imported = refusedVariablesOf(worker).filter((each) => worker.variables.get(each.name)?.from !== undefined);
  const container = {
    ...worker.container,
    workingDir: command.workingDir ?? worker.container.workingDir,
    env: [...[...worker.container.env, ...command.env].filter((each) => !dropped.includes(each.name)), ...imported],
  };
  const own = convertPod({ ...worker, container }, name, sidecars);
  const pod = withGiven({ ...defined({ runAsUser: runningUserOf(worker) }), ...own.value }, given.pod);
  const fitted = fitPod(pod as PodFields);
  const advice = 'pools never run as root. This one runs as user 1000. If the image needs its own user, set runAsUser.';
  return {
    value: fitted.value,
    notices: [...own.notices, ...decision(pod.runAsUser === undefined && advice), ...fitted.notices],
  };
}

/** The operator takes the Deployment's pod, so this has only what the command adds to it. */
function overridesOf(worker: Process, { env, workingDir }: ConvertedCommand): Partial<PodFields> {
  const { securityContext } = worker.workload.spec.template.spec;
  const stated = { ...securityContext, ...worker.container.securityContext };
  return defined({
    env: [...env, ...refusedVariablesOf(worker)],
    workingDir: workingDir === worker.container.workingDir ? undefined : workingDir,
    runAsUser: stated['runAsUser'] || stated['runAsNonRoot'] ? undefined : runningUserOf(worker),
  });
}

/** Celery ignores a variable that is empty. */
function refusedVariablesOf({ variables }: Process) {
  return refusedVariables.filter((name) => variables.has(name)).map((name) => ({ name, value: '' }));
}

/** Undefined for root. */
function runningUserOf({ running }: Process): number | undefined {
  return running?.process?.user || undefined;
}

function withGiven(own: Partial<PodFields>, given: GivenOptions['pod']): Partial<PodFields> {
  const lists = (['env', 'envFrom', 'volumes', 'imagePullSecrets'] as const).map(
    (key) => [key, [...(own[key] ?? []), ...(given[key] ?? [])]] as const,
  );
  const all = { ...own, ...given, ...Object.fromEntries(lists), resources: { ...own.resources, ...given.resources } };
  return withoutDefaults({ ...all, env: lastOfEachName(all.env ?? []) });
}

/** A pool refuses Celery's own variables, but the inspection needs them. */
function fitPod(pod: PodFields): WithNotices<PodFields> {
  const { env = [] } = pod;
  const isCelerys = ({ name }: { name: string }): boolean => poolVariables.includes(name);
  const draft = {
    ...pod,
    queues: ['default'],
    runtime: 'Celery',
    celery: { app: 'app' },
    env: env.filter((each) => !isCelerys(each)),
  };
  const { value, notices } = fitToSchema(draft);
  const { queues: _queues, runtime: _runtime, celery: _celery, ...fitted } = value as typeof draft;
  const kept = env.flatMap((each) => (isCelerys(each) ? [each] : fitted.env.filter(({ name }) => name === each.name)));
  return { value: { ...fitted, env: kept }, notices };
}

/** Adds a number to a name that is taken, and takes the result. */
export function freeName(preferred: string, taken: Set<string>): string {
  let name = preferred;
  for (let number = 2; taken.has(name); number += 1) name = `${preferred}-${number}`;
  taken.add(name);
  return name;
}

function workloadNotices({ workload }: Process): readonly Notice[] {
  const {
    replicas: _replicas,
    template: _template,
    selector: _selector,
    volumeClaimTemplates: _claims,
    ...spec
  } = workload.spec;
  const annotations = Object.keys(workload.metadata.annotations).filter(
    (key) => !/(kubernetes\.io|helm\.sh)\//.test(key),
  );
  const left = [...Object.keys(withoutDefaults(spec)), ...annotations.map((key) => `annotation ${key}`)];
  return remark(
    `Not carried over: the ${['labels', ...left].join(', ')} of ${titleOf(workload)}: the operator manages the pool's Deployment.`,
  );
}
