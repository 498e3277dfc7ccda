// The schemas of `spec.workloadRef` and `status.workload` of a WorkerPool that takes its pod from a Deployment of the
// user's, and the effective spec of such a pool.
import { z } from 'zod';
import { defined } from '#core/base/defined.ts';
import { count, objectName } from '../scalar-schemas.ts';
import { isAttached } from './celery-worker.ts';

export const maxWorkloadEntries = 32;
export const maxRestartLength = 64;
export const maxWorkloadMessageLength = 512;

const message = () => z.string().max(maxWorkloadMessageLength * 4);
const list = <T extends z.ZodType>(item: T) =>
  z.array(item).max(maxWorkloadEntries).meta({ 'x-kubernetes-list-type': 'atomic' }).exactOptional();

export const workloadRefSchema = z
  .strictObject({
    apiVersion: z.enum(['apps/v1']).exactOptional().describe('Always apps/v1.'),
    kind: z
      .enum(['Deployment', 'StatefulSet'])
      .exactOptional()
      .describe(
        'The default is Deployment. A StatefulSet is followed in the same way, but the pods get no stable names, and ' +
          'spec.volumes must replace each of its volumeClaimTemplates by name.',
      ),
    name: objectName().describe('The name of the Deployment, in the namespace of the pool.'),
    container: z
      .string()
      .min(1)
      .max(63)
      .exactOptional()
      .describe('The container of the worker. The default is the only one, or the only one that runs celery worker.'),
  })
  .exactOptional()
  .describe(
    'A Deployment from which the pool takes its pod. The pool rolls out whenever that pod template changes, and ' +
      'never writes to the Deployment: keep it at 0 replicas. spec.celery.app replaces its command. Pod fields of ' +
      "the pool win: env, envFrom, volumes, volumeMounts, podLabels, podAnnotations and securityContext are merged with the Deployment's, " +
      'and the others replace them. Needs runtime Celery, and the right to update the Deployment.',
  );

interface WorkloadRef {
  readonly kind?: 'Deployment' | 'StatefulSet';
  readonly name: string;
}

export function workloadKindOf({ workloadRef }: { readonly workloadRef?: WorkloadRef }): 'Deployment' | 'StatefulSet' {
  return workloadRef?.kind ?? 'Deployment';
}

export const workloadRefRule = {
  rule: "self.runtime == 'Celery' || !has(self.workloadRef)",
  message: 'workloadRef needs runtime: Celery; set that, or give the pool an image instead',
} as const;

/** A rule over the whole pool. */
export const workloadNameRule = {
  rule: '!has(self.spec.workloadRef) || self.spec.workloadRef.name != self.metadata.name',
  message:
    "spec.workloadRef.name must differ from the pool's name, because the pool creates a Deployment of its own name: " +
    'give the pool another name',
} as const;

export const maxReportedQueues = 256;

const reportedName = () => z.string().max(255);

/** What a worker that the container's own command has started says about that command, in its lease. */
export const workerCommandSchema = z.strictObject({
  app: reportedName().exactOptional().describe('The name of the Celery app, which is app.main.'),
  queues: z
    .array(reportedName())
    .max(maxReportedQueues)
    .meta({ 'x-kubernetes-list-type': 'atomic' })
    .describe('The queues that the command would consume without a pool. The pool serves spec.queues.'),
  pool: reportedName().describe("The type of Celery's pool, such as prefork."),
  concurrency: count()
    .min(1)
    .exactOptional()
    .describe('The concurrency of the command, the app or else the pool. The pool scales by it.'),
  hasBeat: z
    .boolean()
    .exactOptional()
    .describe('Whether the command also starts a beat, which worker pods do not run.'),
});

export const workloadStatusSchema = z
  .strictObject({
    name: objectName().describe('The name of the Deployment.'),
    observedGeneration: count().describe('The metadata.generation of the pool that this was computed for.'),
    deploymentGeneration: count().exactOptional().describe('The metadata.generation of the Deployment that was read.'),
    container: z.string().max(63).exactOptional().describe("The Deployment's container that becomes the worker."),
    templateHash: z.string().max(64).exactOptional().describe("A digest of the Deployment's pod template."),
    restartedAt: z.string().max(maxRestartLength).exactOptional().describe("The Deployment's last restart."),
    image: z.string().max(2048).exactOptional().describe('The image of the workers.'),
    accelerator: z
      .strictObject({
        resource: z.string().max(317).describe('The extended resource, such as nvidia.com/gpu.'),
        count: count().describe('How many devices each pod gets.'),
      })
      .exactOptional()
      .describe("The devices in the container's limits, which count as spec.accelerator."),
    sidecarAccelerator: z
      .strictObject({
        resource: z.string().max(317).describe('The extended resource, such as nvidia.com/gpu.'),
        count: count().describe('How many devices the sidecars of a pod get together.'),
        container: z.string().max(63).describe('The first of these sidecars.'),
      })
      .exactOptional()
      .describe("The GPUs in the limits of the Deployment's other containers."),
    worker: workerCommandSchema
      .extend({ release: z.string().max(64).describe("The worker's release, as in status.template.hash.") })
      .exactOptional()
      .describe('Without spec.celery.app: what the last worker has reported about its command.'),
    changes: list(message()).describe("How the pool's pods differ from those of the Deployment, and why."),
    services: list(objectName()).describe("The Services that select the pool's pods. Absent if that is not known."),
    problems: list(
      z.strictObject({
        reason: z.string().max(64).describe('A reason of the condition WorkloadFollowed.'),
        message: message().describe('What is wrong, and what to do.'),
      }),
    ).describe('What is wrong with the Deployment, the most serious first.'),
  })
  .exactOptional()
  .describe('With spec.workloadRef: what the pool took from the Deployment, and what it changed.');

export type WorkloadStatus = NonNullable<z.output<typeof workloadStatusSchema>>;

/** The reasons of the condition WorkloadFollowed, which a pool with `workloadRef` has. */
export const workloadFollowedReasons = {
  Followed: 'The Deployment exists, fits the pool and has no pods of its own.',
  WorkloadNotFound: 'The Deployment does not exist. The pool keeps the last pod template that it has applied.',
  WorkloadRefused: 'The pool cannot use the pod template, and keeps its previous one. The message says why.',
  CommandDiffers:
    "The Deployment's command has a queue or a beat that no pool has, or another app than spec.celery.app.",
  WorkloadPaused: 'The Deployment is paused. The pool keeps the last pod template that it has applied.',
  WorkloadRunning: "The Deployment has replicas, so its own workers run beside the pool's.",
} as const;

export type WorkloadFollowedReason = keyof typeof workloadFollowedReasons;

interface FollowingPool {
  readonly spec: {
    readonly workloadRef?: { readonly name: string };
    readonly celery?: { readonly app?: string };
    readonly concurrency?: number;
  };
  readonly status?: { readonly workload?: WorkloadStatus };
  readonly ownSpec?: FollowingPool['spec'];
}

/**
 * Returns the pool with its effective spec, which has the image and the accelerator of the Deployment that it follows.
 * That spec also has the digest of the Deployment's template, so that a new template is a new spec. The rest of the
 * template stays out of status, because its variables are not for everybody who may read pools.
 *
 * An attached pool gets the concurrency that its worker has reported. Its pod template has the pool's own, which
 * therefore goes into the digest of the release.
 */
export function withWorkload<Pool extends FollowingPool>(pool: Pool): Pool {
  const ownSpec = pool.ownSpec ?? pool.spec;
  if (ownSpec.workloadRef === undefined) return pool;
  const { image, accelerator, templateHash, worker } = { ...pool.status?.workload };
  const workloadRef = { ...ownSpec.workloadRef, ...defined({ templateHash }) };
  const spec = { ...defined({ image, accelerator }), ...ownSpec, workloadRef };
  if (!isAttached(spec)) return { ...pool, ownSpec, spec };
  const attached = {
    workloadRef: { ...workloadRef, ownConcurrency: ownSpec.concurrency },
    ...defined({ concurrency: worker?.concurrency }),
  };
  return { ...pool, ownSpec, spec: { verifyTemplate: true, ...spec, ...attached } };
}
