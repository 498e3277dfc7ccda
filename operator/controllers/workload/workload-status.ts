// Builds `status.workload` of a WorkerPool from the Deployment that it follows, and finds where the two disagree. It is
// pure.
import { defined } from '#core/base/defined.ts';
import { canonicalJson } from '#core/base/json-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import type { CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import { workerSettingsOf, type WorkerSettings } from '#core/celery/command-line/worker-settings.ts';
import { labelsOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import {
  maxWorkloadEntries,
  maxWorkloadMessageLength,
  type WorkloadFollowedReason,
  type WorkloadStatus,
} from '#core/resources/worker-pool/workload-ref.ts';
import { pluralize } from '#core/why/why.ts';
import { digestOf } from '../../desired/digest.ts';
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
}

type Problem = readonly [reason: WorkloadFollowedReason, message: string];

export function judgeWorkload(pool: WorkerPool, facts: WorkloadFacts): JudgedWorkload {
  const { name, deployment, ownDeployment, config } = facts;
  const template = deployment === undefined ? keptTemplateOf(ownDeployment, name) : templateOfWorkload(deployment);
  const problems = deploymentProblems(facts, template !== undefined);
  const base = { name, observedGeneration: pool.metadata.generation, ...defined({ templateHash: template?.hash }) };
  if (template === undefined) return { status: { ...base, ...listed(problems) } };
  const followed = followWorkload(pool, template, config);
  if (!followed.ok) {
    // The pods of the previous template keep running.
    const { image, accelerator } = { ...pool.status?.workload };
    const all = listed([['WorkloadRefused', followed.error], ...problems]);
    return { status: { ...base, ...defined({ image, accelerator }), ...all } };
  }
  const {
    worker,
    pool: { spec },
    changes,
  } = followed.value;
  const { commandHash, differences } = compareCommand(pool, template, facts);
  const { image, accelerator } = spec;
  return {
    status: {
      ...base,
      container: worker.name,
      commandHash,
      ...defined({ image, accelerator: accelerator && { resource: accelerator.resource, count: accelerator.count } }),
      changes: changes.slice(0, maxWorkloadEntries).map(shown),
      ...listed([
        ...differences.map((each): Problem => ['CommandDiffers', `the command of Deployment ${name} ${each}`]),
        ...problems,
      ]),
    },
    labels: podLabelsOf(followed.value, labelsOfPool(pool.metadata.name)),
  };
}

function deploymentProblems({ name, deployment }: WorkloadFacts, hasTemplate: boolean): readonly Problem[] {
  if (deployment === undefined) {
    const effect = hasTemplate ? ', so the pool keeps its last pod template and gets no new release' : '';
    const message = `there is no Deployment ${name} in this namespace${effect}: create it with 0 replicas, or correct spec.workloadRef`;
    return [['WorkloadNotFound', message]];
  }
  const { replicas = 0 } = { ...deployment.spec };
  if (replicas === 0) return [];
  const message =
    `Deployment ${name} runs ${pluralize(replicas, 'pod')} of its own beside the pool: set its replicas to 0 in ` +
    'its chart or manifest, and turn off its autoscaler';
  return [['WorkloadRunning', message]];
}

/**
 * A pool may have other options than the command on purpose. So those count only if the command has changed since the
 * pool was last edited. Another app or an unserved queue always counts.
 */
function compareCommand(pool: WorkerPool, template: WorkloadTemplate, facts: WorkloadFacts) {
  const { metadata, spec, status: { workload: known } = {} } = pool;
  const command = commandOfWorker(template, spec);
  const settings = { ...(command && workerSettingsOf(command)) };
  const hash = digestOf(canonicalJson({ ...settings, app: undefined, queues: undefined }));
  const commandHash = (known?.observedGeneration === metadata.generation && known.commandHash) || hash;
  const differences = [
    ...(command === undefined ? [] : missingWork(command, spec, facts)),
    ...(commandHash === hash ? [] : changedOptions(settings, spec)),
  ];
  return { commandHash, differences };
}

function commandOfWorker(template: WorkloadTemplate, { workloadRef }: WorkerPoolSpec): CeleryCommand | undefined {
  const container = findWorkerContainer(template, workloadRef?.container);
  const commands = container.ok ? commandsOf(container.value) : [];
  return commands.find(({ role }) => role === 'worker') ?? commands[0];
}

/** Says what the command does and no pool does. */
function missingWork(command: CeleryCommand, { celery }: WorkerPoolSpec, facts: WorkloadFacts): readonly string[] {
  if (command.role === 'beat') return ['runs Celery beat instead of a worker: correct spec.workloadRef'];
  const { app, queues = [], excludedQueues } = workerSettingsOf(command);
  const unserved = queues.filter((queue) => !facts.servedQueues.has(queue) && !excludedQueues.includes(queue));
  const poolApp = celery?.app;
  return [
    isOtherApp(app, poolApp) && `runs the app ${app}, but the pool runs ${poolApp}: correct spec.celery.app`,
    unserved.length > 0 &&
      `consumes ${unserved.join(', ')}, which no pool serves: add a TaskQueue for each to spec.queues`,
    command.options.has('--beat') &&
      !facts.hasBeat &&
      'also runs Celery beat, which no pool runs: set spec.celery.beat',
  ].filter((each) => each !== false);
}

/** Celery finds the same app for `shop`, `shop.celery` and `shop.celery:app`. */
export function isOtherApp(one: string | undefined, other: string | undefined): boolean {
  const moduleOf = (app: string): string => app.replace(/:.*/, '').replace(/(\.(celery|app|celery_app))+$/, '');
  return one !== undefined && other !== undefined && moduleOf(one) !== moduleOf(other);
}

function changedOptions(
  { concurrency, prefetch, pool, maxTasksPerChild }: Partial<WorkerSettings>,
  spec: WorkerPoolSpec,
): readonly string[] {
  const fields = [
    ['concurrency', concurrency, spec.concurrency],
    ['prefetch', prefetch, spec.prefetch],
    ['celery.pool', pool, spec.celery?.pool],
    ['celery.maxTasksPerChild', maxTasksPerChild, spec.celery?.maxTasksPerChild],
  ] as const;
  return fields
    .filter(([, given, own]) => given !== undefined && given !== own)
    .map(
      ([field, given, own = 'the default']) =>
        `has changed and asks for ${given}, but spec.${field} is ${own}: make them equal`,
    );
}

function listed(problems: readonly Problem[]): Pick<WorkloadStatus, 'problems'> {
  return problems.length === 0
    ? {}
    : { problems: problems.map(([reason, text]) => ({ reason, message: shown(text) })) };
}

function shown(text: string): string {
  return truncateText(plainLine(text), maxWorkloadMessageLength);
}
