// Builds the spec of a WorkerPool for both forms of `kubectl arpeggio init`, as sections of fields with explanatory
// comments.
import { defined } from '#core/base/defined.ts';
import { celeryVariables } from '#core/resources/worker-pool/celery-worker.ts';
import { cudaForkAdvice, cudaForkError } from '#core/reports/why/pools/prefork-advice.ts';
import type { AppDescription } from './app-description.ts';
import type { SpecSection } from '../../manifest/commented-yaml.ts';
import type { FilesPlan } from './image-files.ts';
import type { PodFields } from './init-options.ts';
import { decision, remark, type Notice, type WithNotices } from './notices.ts';

/** The description of an app, and how Python was started in its image. */
export interface InspectedApp {
  readonly app: AppDescription;
  readonly python: readonly string[];
  readonly usesEntrypoint: boolean;
  /** The fields without which the namespace refused the pod. */
  readonly policyFields?: Partial<PodFields>;
  /** Why Python did not start through the image's ENTRYPOINT. */
  readonly entrypointFailure?: string | undefined;
  /** Absent with `--from`. */
  readonly files?: FilesPlan;
}

/** Maps the module names of Celery's execution pools to their values in `celery.pool`. */
const pools: Readonly<Record<string, string>> = {
  threads: 'threads',
  thread: 'threads',
  gevent: 'gevent',
  eventlet: 'eventlet',
  solo: 'solo',
  asyncio: 'asyncio',
};
const torchComments = [
  "allowChildProcesses: lets PyTorch's DataLoader start its workers. joblib then starts processes too.",
  `Under prefork, an app that uses CUDA on import fails with "${cudaForkError}". ${cudaForkAdvice}.`,
];

/** Undefined for prefork. */
export function poolTypeOf(app: AppDescription): string | undefined {
  return Object.hasOwn(pools, app.pool) ? pools[app.pool] : undefined;
}

/** What the two forms of `init` know about a pool in their own ways: from an image, or from an existing worker. */
export interface PoolPlan {
  /** The queues, the runtime, and the image or the workload. */
  readonly head: SpecSection;
  /** The fields of `spec.celery`. */
  readonly celery: Readonly<Record<string, unknown>>;
  readonly celeryComments?: readonly string[];
  readonly suggestedInCelery?: SpecSection;
  /** Undefined if the app was not inspected. */
  readonly app: AppDescription | undefined;
  /** The size and the pod. */
  readonly rest: readonly SpecSection[];
  /** The devices of the pod, also if it comes from a Deployment. */
  readonly accelerator: PodFields['accelerator'];
  /** Whether to leave out the comments that only explain a field. */
  readonly isBrief?: boolean;
}

/** Returns the spec of a pool, with the settings that every generated pool gets. */
export function poolSections(plan: PoolPlan): readonly SpecSection[] {
  const { app, suggestedInCelery, celeryComments = [] } = plan;
  const { pool = 'prefork' } = plan.celery;
  const allowChildProcesses = (app?.hasTorch === true && pool === 'prefork') || undefined;
  const celery = defined({ ...plan.celery, remoteControl: 'Pool', failOnStartupError: true, allowChildProcesses });
  return [
    plan.head,
    { comments: [...celeryComments, ...(plan.isBrief === true ? [] : explanationsOf(celery))] },
    suggestedInCelery === undefined
      ? { fields: { celery } }
      : { ...suggestedInCelery, under: 'celery', fields: celery },
    ...plan.rest,
    { comments: gpuCheckComments(plan.accelerator) },
  ];
}

/** Only a suggestion, because the app may run well on its fallback to the CPU. */
function gpuCheckComments(accelerator: PoolPlan['accelerator']): readonly string[] {
  const { resource = 'nvidia.com/gpu', count = 1, perTask } = accelerator ?? {};
  if (accelerator === undefined || !resource.startsWith('nvidia.com/')) return [];
  return [
    'So that a pod whose GPUs do not work takes no task, set',
    `accelerator: { resource: ${resource}, count: ${count}, ${perTask === undefined ? '' : `perTask: ${perTask}, `}check: Require }`,
  ];
}

function explanationsOf({ keep = [], allowChildProcesses }: PoolPlan['celery']): readonly string[] {
  return [
    ...(keep as readonly Kept[]).map((each) => keepComments[each]),
    'remoteControl: commands such as rate_limit also hold for later pods, and the pool answers ping at zero.',
    'failOnStartupError: an exception in a hook such as worker_process_init fails the pod, and stops a rollout.',
    ...(allowChildProcesses === true ? torchComments : []),
  ];
}

/** The startup probe runs without the ENTRYPOINT, so it would not find a virtualenv that the ENTRYPOINT activates. */
export function commandOf({ app, python, usesEntrypoint }: InspectedApp): readonly string[] | undefined {
  if (usesEntrypoint && python.length === 1 && app.virtualenvPython !== null) return [app.virtualenvPython];
  return python.join() === 'python' ? undefined : python;
}

const keepComments = {
  ResultBackend: "ResultBackend: results stay in the app's own result backend, where its clients read them.",
  Entrypoint: "Entrypoint: the image's ENTRYPOINT, if it has one, runs before each worker.",
  Home: "Home: Python finds its packages through the image's HOME.",
} as const;

/** A value of `celery.keep`. */
export type Kept = keyof typeof keepComments;

export function keepValuesOf({ app, usesEntrypoint }: InspectedApp): readonly Kept[] {
  const hasOwnStore = !['', 'disabled', 'redis', 'rediss', 'sentinel'].includes(app.resultStore);
  const needed = { ResultBackend: hasOwnStore, Entrypoint: usesEntrypoint, Home: app.needsHome };
  return (['ResultBackend', 'Entrypoint', 'Home'] as const).filter((each) => needed[each]);
}

export function entrypointNotices({ entrypointFailure }: InspectedApp): readonly Notice[] {
  if (entrypointFailure === undefined) return [];
  return decision(
    `the image's ENTRYPOINT did not start Python (${entrypointFailure}), so the pool skips it. If the ` +
      'workers need the ENTRYPOINT, provide the settings that it is missing or end it with exec "$@", and run ' +
      'init again.',
  );
}

export const poolVariables: readonly string[] = [...celeryVariables, 'REMAP_SIGTERM'];

/** Omits the variables that a pool sets itself, because it rejects them in `env`. */
export function envFields(
  { pod: { env = [] } }: { readonly pod: Pick<PodFields, 'env'> },
  keepsResults: boolean,
): WithNotices<object> {
  const reserved = poolVariables.filter((name) => !keepsResults || name !== 'CELERY_RESULT_BACKEND');
  const dropped = env.map(({ name }) => name).filter((name) => reserved.includes(name));
  const kept = env.filter(({ name }) => !dropped.includes(name));
  const broken = kept
    .filter(({ value = '' }) => dropped.some((name) => value.includes(`$(${name})`)))
    .flatMap(({ name }) =>
      decision(`${name} refers to such a variable, which Kubernetes can no longer expand. Give it its own value.`),
    );
  return {
    notices: [...remark(dropped.length > 0 && `The pool sets ${dropped.join(', ')} itself.`), ...broken],
    value: { env: kept.length === 0 ? undefined : kept },
  };
}
