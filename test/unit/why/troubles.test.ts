import { describe, expect, test } from 'vitest';
import { withClusterFlags } from '#cli/kubectl/suggested-commands.ts';
import { resourceKinds } from '#core/resources/api-group.ts';
import type { Condition } from '#core/resources/condition.ts';
import { setTroubleGauges } from '#core/reports/telemetry/trouble-gauges.ts';
import { observedRunOf } from '#core/reports/why/doctor/run-troubles.ts';
import { flattenWhy, formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { findTroubles, type ObservedNamespace } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whySchedule } from '#core/reports/why/why-schedule.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import { judgePodsSchedulable } from '#operator/conditions/pods-schedulable.ts';
import { poolRow } from '../../../dashboard/server/rows/pool-row.ts';
import { everyReason, conditionMessage } from '../../support/fixtures/every-reason.ts';
import { at, condition, pool, queue, workflow } from '../../support/fixtures/why-objects.ts';

/** With these reasons nobody has to do anything. Every other reason, also a new one, must be found as a trouble. */
const harmless: Readonly<Record<string, string>> = {
  'Workflow Succeeded':
    'Pending Running Suspended Cancelling WaitingForSignal Finalizing Succeeded WaitingForLimit WaitingForRelease Skipped',
  'WorkflowTemplate Ready': 'Valid',
  'CronWorkflow Ready': 'Scheduled Waiting Skipping Suspended',
  'TaskQueue Ready': 'Ready',
  'TaskQueue MessagesKept': 'Kept NoManagement ManagementUnavailable',
  'TaskQueue TakesCanvases': 'NoneHeld',
  'TaskQueue RedisMemoryAvailable': 'MemoryAvailable NoMemoryLimit MemoryLimitUnknown',
  'WorkerPool Ready': 'Ready ScaledToZero Progressing',
  // A depth is unknown only while a connection or a queue is broken, which a condition Ready says.
  'WorkerPool ScalingLimited': 'WithinBounds TooFewReplicas NotAutoscaled UnknownDepth',
  'WorkerPool PodsSchedulable': 'AllScheduled NoPods',
  'WorkerPool SettingsSafe':
    'AllSafe SilentAtZero SpeedupsSkipped CallsRunAlone TimeLimitsIgnored PoolTypeDiffers SettingsDormant SettingsUnknown SettingsReplaced',
  'WorkerPool GpusUsable': 'Verified Unverified',
  // During Standby the followed workload's own beat sends, and WorkloadFollowed reports its pods.
  'WorkerPool BeatSending': 'Sending BeatStarting Standby',
  'WorkerPool WorkloadFollowed': 'Followed',
};
/** For these `why` has words of its own, which say more than the message. */
const reworded = new Set(['Paused', 'NoWorkerPool', 'TasksLeftBehind', 'TooManyReplicas']);

describe('the search for broken objects behind `kubectl arpeggio doctor`', () => {
  const all = everyReason();
  const isHarmless = ({ kind, type, reason }: (typeof all)[number]): boolean =>
    harmless[`${kind} ${type}`]?.split(' ').includes(reason) === true;

  test.each(resourceKinds)('can find a broken %s', (kind) => {
    expect(all.some(({ seen }) => findTroubles(seen).some((found) => found.kind === kind))).toBe(true);
  });

  test.each(all.filter((each) => !isHarmless(each)))(
    'explains a $kind whose $type condition has the reason $reason, and suggests a command',
    ({ kind, reason, seen, why }) => {
      expect(why.command ?? why.others?.[0]?.command).toMatch(/ -n ml\b| -A\b/);
      if (!reworded.has(reason)) expect(formatWhyOnOneLine(why)).toContain(conditionMessage);
      // A run that has ended needs nobody to go on. The dashboard adds those of the last day.
      const hasEnded =
        kind === 'Workflow' &&
        /^(Failed|Cancelled|DeadlineExceeded|ReleaseFailed|Invalid|SpecChanged|DataLost|Restored)$/.test(reason);
      const found = findTroubles(seen);
      expect(found.map((each) => each.kind)).toEqual(hasEnded ? [] : [kind]);
      for (const each of found) expect(formatWhyOnOneLine(why)).toContain(each.why.sentence);
    },
  );

  test('reports no object whose conditions are harmless', () => {
    expect(all.filter((each) => isHarmless(each) && findTroubles(each.seen).length > 0)).toEqual([]);
  });
});

const noNode = condition('PodsSchedulable', 'False', 'Unschedulable', 'no GPU');
const refused = condition('Ready', 'False', 'PodsRefused', {
  message: 'no room',
  causes: [{ reason: 'QuotaRefusesPods', name: 'few' }],
});
const broken = (name: string, queues: readonly string[], ...conditions: Condition[]) =>
  pool(name, { replicas: 1, conditions }, { queues });
const waitingIn = (...queues: readonly string[]) => {
  const steps = queues.map((name, id) => ({
    id,
    path: `spec.group[${id}]`,
    task: 'nap',
    state: 'Queued',
    queue: name,
  }));
  return workflow('Running', '', { state: 'Running', steps, stuckPool: 'a' });
};
const schedule = (name: string, reason: string, message: string | CauseReport, more: object = {}) => ({
  metadata: { name, namespace: 'ml' },
  spec: {},
  status: {
    conditions: [condition('Ready', /Stuck|Scheduled/.test(reason) ? 'True' : 'False', reason, message)],
    ...more,
  },
});
const stuck = schedule('sync', 'Stuck', 'nightly has not ended', {
  behind: { workflow: 'nightly', skipped: 2 },
});

describe('`kubectl arpeggio why` names every blocker, each with a suggested command', () => {
  test('for a run: each paused queue and each broken pool that its tasks depend on', () => {
    const queues = [queue('one', { waiting: 1 }, { paused: true }), queue('two', { waiting: 1 })];
    const pools = [broken('a', ['one', 'two'], noNode), broken('b', ['two'], refused)];
    expect(flattenWhy(whyWorkflow(waitingIn('one', 'two'), { queues, pools })).map(({ command }) => command)).toEqual([
      'kubectl arpeggio resume queue/one -n ml',
      'kubectl describe pods -n ml -l arpeggio.dev/pool=a',
      'kubectl describe resourcequota few -n ml',
    ]);
  });

  test('for a pool: that it is paused, that its pods cannot start, and that its Celery beat fails', () => {
    const conditions = [refused, noNode, condition('BeatSending', 'False', 'BrokerRefuses', 'away')];
    const entries = ['a', 'b'].map((name) => ({ name, task: 't', schedule: '', sent: 0, missed: 0, error: 'OSError' }));
    const why = whyPool(pool('gpu', { conditions, beat: { entryCount: 2, entries } }, { paused: true }));
    expect(
      flattenWhy(why)
        .map(({ cause }) => cause)
        .join(' '),
    ).toBe('PoolPaused PoolBroken PoolBroken BeatNotSending BeatEntryFails BeatEntryFails');
  });

  test('for Celery beat: the entries whose task keeps failing, which the dashboard and the alerts also show', () => {
    const entries = [1, 2].map((runs) => {
      const failing = { runs, taskId: 'id', error: 'KeyError' };
      return { name: `e${runs}`, task: 't', schedule: '', sent: 2, missed: 0, failing };
    });
    const whole = pool('gpu', { beat: { entryCount: 2, entries } });
    const why = {
      cause: 'BeatTaskFails',
      sentence:
        'the Celery beat of WorkerPool gpu sends entry e2, but its task t failed 2 times in a row, most recently with KeyError',
      command: `kubectl arpeggio tasks show id -n ${whole.metadata.namespace}`,
    };
    for (const seen of [whole, poolRow(whole).seen])
      expect(findTroubles({ pools: [seen] }).map((finding) => finding.why)).toEqual([why]);
    const causes: unknown[] = [];
    setTroubleGauges({ pools: [whole] }, (_name, labels) => causes.push(labels));
    expect(causes).toMatchObject([{ cause: why.cause }]);
  });

  test('for a CronWorkflow: what its current run waits for', () => {
    const around = { queues: [queue('one', { waiting: 1 }, { paused: true })], pools: [] };
    expect(whySchedule(stuck, { ...around, runs: [observedRunOf(waitingIn('one'), around)] })).toEqual({
      cause: 'ScheduleStuck',
      sentence: 'CronWorkflow sync is stuck: nightly has not ended: nap waits: TaskQueue one is paused',
      command: 'kubectl arpeggio resume queue/one -n ml',
    });
  });

  test('for a CronWorkflow whose run waits for an approval signal: the suggested command sends that signal instead of cancelling the run', () => {
    const waitingFor = [{ signal: 'sign-off', step: 1, path: 'spec.chain[0]', since: at }];
    const run = workflow('WaitingForSignal', '', { state: 'WaitingForSignal', waitingFor });
    const { command } = whySchedule(stuck, { runs: [observedRunOf(run, {})] });
    expect(command).toBe('kubectl arpeggio signal nightly -n ml sign-off');
  });

  test('for a CronWorkflow whose runs may overlap: what the oldest run waits for', () => {
    const around = { queues: [queue('one', { waiting: 1 }, { paused: true })], pools: [] };
    const piling = schedule('s', 'Scheduled', '', { active: [{ workflow: 'nightly' }] });
    const { others } = whySchedule(piling, { ...around, runs: [observedRunOf(waitingIn('one'), around)] });
    expect(others?.[0]?.sentence).toBe('its run nightly is blocked: nap waits: TaskQueue one is paused');
  });

  test('for a CronWorkflow: a run that was skipped unintentionally, until a later run has started', () => {
    const skips = [{ reason: 'TooLate', count: 1, lastTime: at, skippedAt: at }];
    const causeAfter = (time: string) =>
      whySchedule(schedule('s', 'Scheduled', '', { skips, lastRun: { time, workflow: 'w' } })).cause;
    expect(['2026-12-23T07:00:00Z', '2026-12-23T09:00:00Z'].map(causeAfter)).toEqual(['TimesSkipped', undefined]);
  });
});

describe('a single root cause is reported as one problem, not once for each affected object', () => {
  const linesOf = (seen: ObservedNamespace): readonly string[] =>
    findTroubles(seen).map((found) => [found, ...found.sufferers].map(({ kind, name }) => `${kind}/${name}`).join(' '));

  test('for a broken pool and the queue, run and CronWorkflow that wait for it', () => {
    const around = { queues: [queue('one', { waiting: 1 })], pools: [broken('a', ['one'], noNode)] };
    expect(linesOf({ ...around, schedules: [stuck], runs: [observedRunOf(waitingIn('one'), around)] })).toEqual([
      'WorkerPool/a TaskQueue/one CronWorkflow/sync Workflow/nightly',
    ]);
  });

  test('for a broken connection Secret and all objects that use it', () => {
    const conditions = [condition('Ready', 'False', 'BrokerUnreachable', 'away')];
    const message = reportCause('ConnectionNotReady', { connection: 'arpeggio' }, 'away');
    const around = {
      queues: [queue('one', { conditions }), queue('two', { conditions })],
      pools: [broken('a', ['one'], condition('Ready', 'False', 'ConnectionNotReady', message))],
    };
    const runs = [observedRunOf(workflow('ConnectionNotReady', message, { state: 'ConnectionNotReady' }), around)];
    expect(linesOf({ ...around, runs })).toEqual(['TaskQueue/one WorkerPool/a TaskQueue/two Workflow/nightly']);
  });

  test('for an invalid WorkflowTemplate and the CronWorkflows that use it', () => {
    const templates = [schedule('report', 'Invalid', 'a mistake')];
    const schedules = [
      schedule('daily', 'TemplateNotReady', {
        message: 'x',
        causes: [{ reason: 'TemplateInvalid', template: 'report' }],
      }),
    ];
    expect(linesOf({ templates, schedules })).toEqual(['WorkflowTemplate/report CronWorkflow/daily']);
  });
});

test('a suggested kubectl command has the cluster flags of the original call, without its credentials', () => {
  const options = { namespace: 'ml', token: 'secret', server: 'https://me:secret@k8s', asGroup: ['a', 'b c'] };
  const why = { sentence: '', command: 'kubectl get tq', others: [{ sentence: '', command: 'helm install a b' }] };
  expect(
    flattenWhy(withClusterFlags({ options, cluster: { context: 'prod' } }, why)).map(({ command }) => command),
  ).toEqual([
    "kubectl get tq --context=prod --server=https://k8s --as-group=a --as-group='b c'",
    "helm install a b --kube-context=prod --kube-apiserver=https://k8s --kube-as-group=a --kube-as-group='b c'",
  ]);
});

test('the explanation of a pool that cannot get a GPU names the other pools in its namespace that hold GPUs', () => {
  const accelerator = { resource: 'nvidia.com/gpu', count: 2 };
  const without = (what: string) => {
    const pod = {
      name: 'a',
      isReady: false,
      isUnscheduled: true,
      restarts: 0,
      schedulerMessage: `1 Insufficient ${what}.`,
    };
    const conditions = [condition('PodsSchedulable', 'False', 'Unschedulable', judgePodsSchedulable([pod]))];
    return pool('train', { replicas: 1, conditions }, { accelerator });
  };
  const pools = [
    pool('idle', { replicas: 1, readyReplicas: 1, slots: { busy: 0, free: 1 } }, { accelerator }),
    pool('busy', { replicas: 3, readyReplicas: 2, slots: { busy: 2, free: 0 }, conditions: [noNode] }, { accelerator }),
    pool('empty', { replicas: 0, readyReplicas: 0 }, { accelerator }),
    pool('cpu', { replicas: 1, readyReplicas: 1 }),
  ];
  expect(whyPool(without('nvidia.com/gpu'), { pools }).sentence).toMatch(
    /hold nvidia.com\/gpu: busy \(4\), idle \(2, running no task\)$/,
  );
  expect(whyPool(without('memory'), { pools }).sentence).not.toContain('hold');
});
