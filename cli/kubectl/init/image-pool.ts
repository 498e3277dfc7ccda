// Plans the WorkerPool of an app that `kubectl arpeggio init` knows only from its image.
import { defined } from '#core/base/defined.ts';
import { resourcesSection, verifySection, type SpecSection } from '../../manifest/commented-yaml.ts';
import { priorityKeysOf, type AppDescription } from './app-description.ts';
import { batchingOf } from './batching.ts';
import { firstNames } from './first-names.ts';
import type { InitOptions, PodFields } from './init-options.ts';
import { commentsOf } from './notices.ts';
import { beatProbesOf, policyNotices } from './policy-fields.ts';
import {
  commandOf,
  entrypointNotices,
  envFields,
  keepValuesOf,
  poolSections,
  poolTypeOf,
  type InspectedApp,
} from './pool-sections.ts';
import { rateLimitAdvice } from './rate-limits.ts';

const separatePoolsComment =
  'CHOOSE: queues that need different nodes or pod sizes belong in separate pools: use --pool-per-queue.';
const defaultConcurrency = 2;
const defaultMaxReplicas = 4;
// These comments ask the user about what the image does not reveal: how its worker is started, and what the app's
// clients do.
const workerOptionsComment =
  'CHOOSE: init cannot detect the options of your celery worker command. If it uses -P gevent, eventlet, ' +
  'threads or solo, set celery.pool to that value. The default is prefork.';
const customStartComment =
  'CHOOSE: a pool imports the app as celery -A does. If you start your worker with another command, such as ' +
  'nautobot-server, set celery.app to a module that does the same initialization.';

const singleBeatComment =
  'CHOOSE: the app has a beat schedule, so the pool runs Celery beat in an extra pod. Stop your existing ' +
  'celery beat, or each periodic task is sent twice.';
const djangoBeatComment =
  'CHOOSE: the app has django-celery-beat and sets no beat_scheduler. Remove the scheduler field if you ' +
  'currently start beat without -S django.';
const redBeatComment =
  'CHOOSE: the app uses RedBeat, which keeps its schedule in Redis. Keep running your own beat, or stop it and ' +
  'add beat: {} here.';

/** Returns the spec of a pool that serves these TaskQueues. `brokerQueues` are their names in the broker. */
export function imagePoolSections(
  queues: readonly string[],
  found: InspectedApp,
  options: InitOptions,
  brokerQueues: readonly (string | undefined)[],
): readonly SpecSection[] {
  const { app } = found;
  const { tasksPerSlot, ...batching } = batchingOf(app, brokerQueues);
  const { image, env = [], ...given } = { ...options.pod, ...found.policyFields };
  const concurrency = concurrencyOf(app, given.accelerator);
  const pod = { ...given, ...defined({ accelerator: dividedAmong(concurrency, given.accelerator, app) }) };
  const rateLimit = rateLimitAdvice(app, brokerQueues);
  const home = found.files?.home === undefined ? [] : [{ name: 'HOME', value: found.files.home }];
  const size = {
    comments: sizeComments(pod.accelerator, rateLimit),
    fields: {
      concurrency,
      // The calls of a batch share a slot, which only tasksPerSlot expresses.
      autoscaling: {
        maxReplicas: rateLimit === undefined ? defaultMaxReplicas : 1,
        ...(tasksPerSlot === undefined ? { policy: 'Adaptive' } : { tasksPerSlot }),
      },
    },
  };
  const variables = envFields({ pod: { env: [...home, ...env] } }, keepValuesOf(found).includes('ResultBackend'));
  return poolSections({
    head: { comments: queues.length > 1 ? [separatePoolsComment] : [], fields: { queues, runtime: 'Celery', image } },
    ...celeryPlan(found, options),
    app,
    accelerator: pod.accelerator,
    rest: [
      { comments: commentsOf(policyNotices(found)), fields: pod },
      { comments: commentsOf(variables.notices), fields: variables.value },
      size,
      batching,
      pod.resources === undefined ? resourcesSection : {},
      ...lastSections(app, pod.accelerator !== undefined),
    ],
  });
}

type Accelerator = PodFields['accelerator'];

function concurrencyOf(app: AppDescription, accelerator: Accelerator): number {
  return poolTypeOf(app) === 'solo' ? 1 : (app.concurrency ?? accelerator?.count ?? defaultConcurrency);
}

/** Without `perTask`, every process would load its model onto the first GPU. */
function dividedAmong(processes: number, accelerator: Accelerator, app: AppDescription): Accelerator {
  const isOneEach = processes > 1 && accelerator?.count === processes && poolTypeOf(app) === undefined;
  return isOneEach && /^(nvidia|amd)\.com\//.test(accelerator.resource) ? { ...accelerator, perTask: 1 } : accelerator;
}

function sizeComments(accelerator: Accelerator, rateLimit: string | undefined): readonly string[] {
  return [
    'CHOOSE: how many tasks one pod runs at once, and the maximum number of pods. An idle pool scales to zero.',
    accelerator !== undefined && 'Each process has its own copy of a model in GPU memory.',
    accelerator?.perTask !== undefined &&
      'Each sees one GPU. For tasks that need all, remove accelerator.perTask and set concurrency: 1.',
    rateLimit !== undefined &&
      `CHOOSE: maxReplicas is 1, because ${rateLimit} With --pool-per-queue, the other queues scale.`,
  ].filter((each) => each !== false);
}

function celeryPlan(found: InspectedApp, options: InitOptions) {
  const { app } = found;
  const pool = poolTypeOf(app);
  const kept = keepValuesOf(found);
  const { beat, comments: aboutBeat } = beatSection(app);
  const delivery = deliverySettings(app);
  return {
    celeryComments: [
      ...commentsOf(entrypointNotices(found)),
      ...(pool === undefined ? [workerOptionsComment] : []),
      ...coroutineComments(app, pool),
      customStartComment,
      ...aboutBeat,
      ...delivery.comments,
    ],
    celery: {
      app: options.app,
      pool,
      command: commandOf(found),
      keep: kept.length === 0 ? undefined : kept,
      beat: beat && { ...beat, ...beatProbesOf(found) },
      ...delivery.fields,
    },
  };
}

/** A pool that may need a GPU is not verified, because its pod without work is expensive. */
function lastSections(app: AppDescription, hasGpus: boolean): readonly SpecSection[] {
  if (app.gpuModules.length === 0 && !hasGpus) return [verifySection];
  // Tasks in the app's own priority lists may start no pod until one has reported those lists.
  return [
    ...(priorityKeysOf(app).length > 0 ? [verifySection] : []),
    { comments: hasGpus ? [] : gpuComments(app.gpuModules) },
  ];
}

/** An app that names neither a broker nor a backend may get both from variables that `init` does not see. */
function deliverySettings({ broker, resultStore }: AppDescription) {
  const lacksBackend = resultStore === '' || resultStore === 'disabled';
  const discards = lacksBackend && broker + resultStore !== '';
  const aboutResults = discards
    ? 'so plain tasks store no results. If clients read them through CELERY_RESULT_BACKEND, remove resultsWithoutBackend.'
    : 'but may get one from CELERY_RESULT_BACKEND. If nobody reads results, add resultsWithoutBackend: Discard.';
  return {
    comments: lacksBackend ? [`CHOOSE: the app names no result backend, ${aboutResults}`] : [],
    fields: { resultsWithoutBackend: discards ? 'Discard' : undefined },
  };
}

/** The pool is only suggested, because it changes how the app's other tasks run: in threads, and without time limits. */
function coroutineComments(app: AppDescription, pool: string | undefined): readonly string[] {
  const { coroutineTasks, wrappedCoroutineTasks, hasGreenlet } = app;
  if (pool === 'asyncio') return hasGreenlet ? [] : ['CHOOSE: the pool asyncio needs greenlet. Add it to the image.'];
  const advice = `set celery.pool to asyncio, ${hasGreenlet ? '' : 'add greenlet to the image, '}and raise concurrency`;
  const isRefused = pool === 'gevent' || pool === 'eventlet';
  const purpose = isRefused ? `The pool ${pool} cannot run them, so` : 'To run many at once in one process,';
  const wrapped = 'If that only runs the coroutine, as asyncio.run does, you can remove it: pools await coroutines.';
  return [
    ...aboutTasks(coroutineTasks, (names) => `CHOOSE: the app has async def tasks (${names}). ${purpose} ${advice}.`),
    ...aboutTasks(
      isRefused ? [] : wrappedCoroutineTasks,
      (names) =>
        `The app wraps async def functions in its own decorator or task class (${names}). ${wrapped} ` +
        `To run many at once in one process, also ${advice}.`,
    ),
  ];
}

function aboutTasks(tasks: readonly string[], comment: (names: string) => string): readonly string[] {
  return tasks.length === 0 ? [] : [comment(firstNames(tasks))];
}

function gpuComments(modules: readonly string[]): readonly string[] {
  return [
    `CHOOSE: the app imports ${modules.join(' and ')}. If these tasks need a GPU, set concurrency: 1 and add`,
    'accelerator: { count: 1, check: Require }',
  ];
}

interface BeatSection {
  /** The value of `celery.beat`. Absent if the pool gets none. */
  readonly beat?: { readonly scheduler?: string };
  readonly comments: readonly string[];
}

/**
 * Decides the `celery.beat` setting of the WorkerPool that `kubectl arpeggio init` generates, and the YAML comments
 * that explain it. Returns no `beat` if the app has no periodic schedule, or uses RedBeat.
 */
function beatSection({ hasSchedule, beatScheduler, hasDjangoBeat }: AppDescription): BeatSection {
  if (!hasSchedule) return { comments: [] };
  if (beatScheduler?.startsWith('redbeat') === true) return { comments: [redBeatComment] };
  if (hasDjangoBeat && beatScheduler === null)
    return { beat: { scheduler: 'django' }, comments: [singleBeatComment, djangoBeatComment] };
  return { beat: {}, comments: [singleBeatComment] };
}
