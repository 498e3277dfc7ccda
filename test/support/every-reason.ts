// Builds one sample object for every documented reason of every status condition, so that tests can check that `why`
// and the other diagnostics handle all of them.
import { resourceKinds, type ResourceKind } from '#core/resources/api-group.ts';
import type { Condition } from '#core/resources/condition.ts';
import { observedRunOf } from '#core/why/run-troubles.ts';
import type { ObservedNamespace } from '#core/why/troubles.ts';
import { whyPool } from '#core/why/why-pool.ts';
import { whyQueue } from '#core/why/why-queue.ts';
import { whySchedule } from '#core/why/why-schedule.ts';
import { whyTemplate } from '#core/why/why-template.ts';
import { whyWorkflow } from '#core/why/why-workflow.ts';
import type { Why } from '#core/why/why.ts';
import { reasonTables } from '../../scripts/generated/reference-page.ts';
import { at, condition, pool, queue, ready, workflow } from './why-objects.ts';

/** An object whose condition has one of the documented reasons, and the explanation that `why` gives for it. */
export interface ReasonCase {
  readonly kind: ResourceKind;
  readonly type: string;
  readonly reason: string;
  readonly seen: ObservedNamespace;
  readonly why: Why;
}

/** The message of every sample condition. */
export const conditionMessage = 'as the operator said';

/** The reasons that come with the status True or Unknown. All others come with False. */
const reasonsByStatus: Readonly<Record<string, Partial<Record<Condition['status'], string>>>> = {
  'Workflow Succeeded': {
    True: 'Succeeded',
    Unknown:
      'Pending Running Suspended Cancelling Finalizing TemplateNotFound NoQueue RouteConflict QueuesWithDifferentResults QueueMoved ConnectionNotReady OperatorFull OperatorError UnknownPlanVersion',
  },
  'WorkflowTemplate Ready': { True: 'Valid' },
  'CronWorkflow Ready': { True: 'Scheduled Waiting Skipping Stuck Failing Suspended' },
  'TaskQueue Ready': {
    True: 'Ready Paused NoWorkerPool WorkerPoolStuck ValueStoreUnavailable QueueArgumentsDiffer TasksLeftBehind KeyRulesNotKept KeyNotFound RedisMayEvict KeysEvicted',
  },
  'TaskQueue MessagesKept': { True: 'Kept', Unknown: 'NoManagement ManagementUnavailable' },
  'TaskQueue TakesCanvases': { True: 'NoneHeld' },
  'TaskQueue RedisMemoryAvailable': { True: 'MemoryAvailable', Unknown: 'NoMemoryLimit MemoryLimitUnknown' },
  'WorkerPool Ready': { True: 'Ready ScaledToZero Paused PartlyStuck' },
  'WorkerPool ScalingLimited': { True: 'TooManyReplicas TooFewReplicas' },
  'WorkerPool PodsSchedulable': { True: 'AllScheduled NoPods' },
  'WorkerPool SettingsSafe': {
    True: 'AllSafe PoolTypeDiffers SettingsDormant SettingsUnknown SettingsReplaced',
    Unknown: 'CeleryUntested',
  },
  'WorkerPool BeatSending': { True: 'Sending OldPodSends', Unknown: 'BeatUnknown' },
};

const metadata = { name: 'nightly', namespace: 'ml' };

type Make = (conditions: Condition[], reason: string) => Pick<ReasonCase, 'seen' | 'why'>;

/** Each object also has the fields that the operator writes together with the reason. */
const makers: Readonly<Record<ResourceKind, Make>> = {
  Workflow: (conditions, reason) => {
    const run = workflow(reason, conditionMessage, { conditions, state: reason });
    return { seen: { runs: [observedRunOf(run, {})] }, why: whyWorkflow(run) };
  },
  WorkflowTemplate: (conditions) => {
    const template = { metadata, status: { conditions } };
    return { seen: { templates: [template] }, why: whyTemplate(template) };
  },
  CronWorkflow: (conditions, reason) => {
    const failing = reason === 'Failing' ? { failing: { runs: 2, workflow: 'nightly-2', message: conditionMessage } } : {};
    const behind = reason === 'Stuck' ? { behind: { workflow: 'nightly-1', skipped: 2 } } : {};
    const schedule = {
      metadata,
      spec: { suspend: reason === 'Suspended' },
      status: { conditions, ...failing, ...behind },
    };
    return { seen: { schedules: [schedule] }, why: whySchedule(schedule) };
  },
  TaskQueue: (conditions, reason) => {
    const moved =
      reason === 'TasksLeftBehind' ? { movedFrom: [{ connection: 'old', queueName: 'old', at, waiting: 1 }] } : {};
    const taskQueue = queue(
      'gpu',
      { conditions: [...conditions, ready], waiting: 1, ...moved },
      { paused: reason === 'Paused' },
    );
    return { seen: { queues: [taskQueue] }, why: whyQueue(taskQueue) };
  },
  WorkerPool: (conditions, reason) => {
    const pods = { replicas: 2, readyReplicas: 2, slots: { busy: 2, free: 0 } };
    const workerPool = pool('gpu', { conditions: [...conditions, ready], ...pods }, { paused: reason === 'Paused' });
    const waiting = ['TooManyReplicas', 'Paused'].includes(reason) ? 1 : 0;
    const seen = { pools: [workerPool], queues: [queue('gpu', { waiting })] };
    return { seen, why: whyPool(workerPool, seen) };
  },
};

export function everyReason(): readonly ReasonCase[] {
  return Object.entries(reasonTables).flatMap(([title, table]) => {
    const [, word, type = ''] = /^(\w+), condition (\w+)/.exec(title) ?? [];
    const kind = resourceKinds.find((each) => each === word);
    if (kind === undefined) return [];
    return Object.keys(table).map((reason) => {
      const known = reasonsByStatus[`${kind} ${type}`];
      const status = (['True', 'Unknown'] as const).find((each) => known?.[each]?.split(' ').includes(reason));
      return { kind, type, reason, ...makers[kind]([condition(type, status ?? 'False', reason, conditionMessage)], reason) };
    });
  });
}
