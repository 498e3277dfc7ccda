// Builds `status.workload` of a WorkerPool from the Deployment that it follows, and finds where the two disagree. It is
// pure.
import { gpusOfSidecars } from '#core/pools/pool-accelerator.ts';
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import type { CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import { isOtherApp, workerSettingsOf } from '#core/celery/command-line/worker-settings.ts';
import { labelsOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  maxRestartLength,
  maxWorkloadEntries,
  maxWorkloadMessageLength,
  workloadKindOf,
  type WorkloadFollowedReason,
  type WorkloadStatus,
} from '#core/resources/worker-pool/workload-ref.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { restartedAtAnnotation, restartedAtIn } from '../../desired/quota-rollout.ts';
import { followWorkload, type WorkloadConfig } from '../../desired/workload/follow-workload.ts';
import { podLabelsOf } from '../../desired/workload/workload-deployment.ts';
import {
  commandsOf,
  findWorkerContainer,
  keptTemplateOf,
  templateOfWorkload,
  type WorkloadTemplate,
} from '../../desired/workload/workload-template.ts';
import type { Deployment } from '../../observed/observed-objects.ts';

export interface WorkloadFacts {
  readonly name: string;
  /** The user's Deployment. Undefined if it does not exist. */
  readonly deployment: Deployment | undefined;
  readonly ownDeployment: Deployment | undefined;
  /** The broker names of the queues that the pools of the namespace serve. Several may share one Deployment's work. */
  readonly servedQueues: ReadonlySet<string>;
  /** Whether a pool of the namespace runs a beat. */
  readonly hasBeat: boolean;
  readonly config: WorkloadConfig;
}

export interface JudgedWorkload {
  /** Lacks `services`. */
  readonly status: WorkloadStatus;
  /** The labels of the pool's pods. Absent if it has no usable template. */
  readonly labels?: Readonly<Record<string, string>>;
  /** A restart that the pool's own Deployments must get before `status` is written. */
  readonly pendingRestart?: string;
}

type Problem = readonly [reason: WorkloadFollowedReason, message: string];

export function judgeWorkload(pool: WorkerPool, facts: WorkloadFacts): JudgedWorkload {
  const { deployment, ownDeployment } = facts;
  const kept = keptTemplateOf(ownDeployment, pool.spec);
  const template = deployment === undefined ? kept : templateOfWorkload(deployment, kept);
  const judged = judgeTemplate(pool, template, facts);
  const known = knownRestartOf(pool, kept);
  const asked = isFollowed(deployment) ? restartedAtIn(deployment)?.slice(0, maxRestartLength) : undefined;
  const restartedAt = asked ?? known;
  // A new template replaces the pods anyway.
  const isRestarted = restartedAt !== known && template === kept;
  const worker = isAttached(pool.spec) ? pool.status?.workload?.worker : undefined;
  const status = { ...judged.status, restartedAt, ...defined({ worker }) };
  return { ...judged, status, ...(isRestarted && { pendingRestart: restartedAt }) };
}

/** Format 9 has the restart in the template. */
function knownRestartOf({ status }: WorkerPool, kept: WorkloadTemplate | undefined): string {
  const restartedAt = status?.workload?.restartedAt ?? kept?.metadata.annotations?.[restartedAtAnnotation] ?? '';
  return restartedAt.slice(0, maxRestartLength);
}

export function isFollowed(deployment: Deployment | undefined): boolean {
  return deployment !== undefined && deployment.spec?.paused !== true;
}

function judgeTemplate(pool: WorkerPool, template: WorkloadTemplate | undefined, facts: WorkloadFacts): JudgedWorkload {
  const { name, config } = facts;
  const kind = workloadKindOf(pool.spec);
  const problems = deploymentProblems(kind, facts, template !== undefined);
  const base = { name, observedGeneration: pool.metadata.generation, ...defined({ templateHash: template?.hash }) };
  if (template === undefined) return { status: { ...base, ...listed(problems) } };
  const followed = followWorkload(pool, template, config);
  if (!followed.ok) {
    // The pods of the previous template keep running.
    const { image, accelerator, sidecarAccelerator } = { ...pool.status?.workload };
    const all = listed([['WorkloadRefused', followed.error], ...problems]);
    return { status: { ...base, ...defined({ image, accelerator, sidecarAccelerator }), ...all } };
  }
  const {
    worker,
    pod: { initContainers = [] },
    pool: { spec },
    changes,
  } = followed.value;
  const differences = missingWork(pool, template, facts);
  const { image, accelerator } = spec;
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  return {
    status: {
      ...base,
      container: worker.name,
      ...defined({ image, accelerator: accelerator && { resource: accelerator.resource, count: accelerator.count } }),
      ...defined({ sidecarAccelerator: gpusOfSidecars(sidecars, accelerator) }),
      changes: changes.slice(0, maxWorkloadEntries).map(shown),
      ...listed([
        ...differences.map((each): Problem => ['CommandDiffers', `the command of ${kind} ${name} ${each}`]),
        ...problems,
      ]),
    },
    labels: podLabelsOf(followed.value, labelsOfPool(pool.metadata.name)),
  };
}

function deploymentProblems(
  kind: string,
  { name, deployment }: WorkloadFacts,
  hasTemplate: boolean,
): readonly Problem[] {
  if (deployment === undefined) {
    const effect = hasTemplate ? ', so the pool keeps its last pod template and gets no new release' : '';
    const message = `there is no ${kind} ${name} in this namespace${effect}: create it with 0 replicas, or correct spec.workloadRef`;
    return [['WorkloadNotFound', message]];
  }
  const { replicas = 0, paused } = { ...deployment.spec };
  const running =
    `${kind} ${name} runs ${pluralize(replicas, 'pod')} of its own beside the pool: set its replicas to 0 in ` +
    'its chart or manifest, and turn off its autoscaler. If the chart cannot render 0, use a post-renderer or ' +
    "Argo CD's ignoreDifferences: docs/celery/zero-replicas.md";
  const resume = `kubectl rollout resume deployment/${name} -n ${deployment.metadata.namespace}`;
  const problems: Problem[] = replicas === 0 ? [] : [['WorkloadRunning', running]];
  if (paused === true)
    problems.push([
      'WorkloadPaused',
      `Deployment ${name} is paused, so the pool keeps its last pod template: run ${resume}`,
    ]);
  return problems;
}

/** Says what the command does and no pool does. Only an attached worker can tell what a start script does. */
function missingWork({ spec, status }: WorkerPool, template: WorkloadTemplate, facts: WorkloadFacts) {
  if (isAttached(spec)) return unservedWork({ ...status?.workload?.worker }, facts);
  const container = findWorkerContainer(template, spec.workloadRef?.container);
  return replacedWork(container.ok ? commandsOf(container.value) : [], spec.celery?.app, facts);
}

function replacedWork(commands: readonly CeleryCommand[], poolApp: string | undefined, facts: WorkloadFacts) {
  const command = commands.find(({ role }) => role === 'worker') ?? commands[0];
  if (command === undefined) return [];
  if (command.role === 'beat') return ['runs Celery beat instead of a worker: correct spec.workloadRef'];
  const { app, queues = [], excludedQueues } = workerSettingsOf(command);
  const consumed = queues.filter((queue) => !excludedQueues.includes(queue));
  const unserved = unservedWork({ queues: consumed, hasBeat: command.options.has('--beat') }, facts);
  return isOtherApp(app, poolApp)
    ? [`runs the app ${app}, but the pool runs ${poolApp}: correct spec.celery.app`, ...unserved]
    : unserved;
}

function unservedWork(
  { queues = [], hasBeat = false }: Partial<NonNullable<WorkloadStatus['worker']>>,
  facts: WorkloadFacts,
): readonly string[] {
  const unserved = queues.filter((queue) => !facts.servedQueues.has(queue));
  return [
    unserved.length > 0 &&
      `consumes ${unserved.join(', ')}, which no pool serves: add a TaskQueue for each to spec.queues`,
    hasBeat && !facts.hasBeat && 'also runs Celery beat, which no pool runs: set spec.celery.beat',
  ].filter((each) => each !== false);
}

function listed(problems: readonly Problem[]): Pick<WorkloadStatus, 'problems'> {
  return problems.length === 0
    ? {}
    : { problems: problems.map(([reason, text]) => ({ reason, message: shown(text) })) };
}

function shown(text: string): string {
  return truncateText(plainLine(text), maxWorkloadMessageLength);
}
