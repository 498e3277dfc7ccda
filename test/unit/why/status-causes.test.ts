import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { causesField, conditionsSchema, type Condition } from '#core/resources/condition.ts';
import { buildRouteTable, resolveQueue, type RouteRequest } from '#core/queues/routing/route-table.ts';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { reportGpuFaults } from '#core/reports/why/pools/pool-gpus.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { Why } from '#core/reports/why/why.ts';
import { buildConditions } from '#operator/conditions/condition-list.ts';
import type { PoolReadyFacts } from '#operator/conditions/pool-ready-facts.ts';
import { judgePoolReady } from '#operator/conditions/pool-ready.ts';
import { judgeSettingsSafe } from '#operator/conditions/settings-safe.ts';
import { conditionMessage, everyReason } from '../../support/fixtures/every-reason.ts';
import { at, condition, pool, queue, workflow } from '../../support/fixtures/why-objects.ts';

/** Has the words and names that a reader of messages would look for. */
const misleading =
  'connection wrong: node wrong rejects the worker in pod wrong on node wrong keeps exiting (x); a GPU is lost in pod ' +
  'wrong; no TaskQueue wrong in this namespace; exceeded quota: wrong; WorkflowTemplate wrong is invalid; WorkerPool ' +
  'wrong cannot run PersistentVolumeClaim wrong "wrong"; waiting for a worker: TaskQueue wrong is paused';

const reworded = (each: Condition): Condition => ({ ...each, message: misleading });
const asStoredByLastRelease = ({ causes: _, ...each }: Condition): Condition => each;
const commandsOf = (why: Why) => flattenWhy(why).flatMap(({ command }) => command ?? []);

test('rewording the message of every reason changes no suggested command and no finding of `doctor`', () => {
  const outcomes = (cases: ReturnType<typeof everyReason>) =>
    cases.map(({ kind, reason, seen, why }) => ({
      about: `${kind} ${reason}`,
      commands: [...new Set(commandsOf(why))],
      findings: findTroubles(seen).map((found) => [found.level, found.why.cause, found.why.command]),
    }));
  expect(outcomes(everyReason(reworded))).toEqual(outcomes(everyReason()));
});

test('a status that 0.9.0 stored is explained with its message, and no command names an object from that message', () => {
  const current = everyReason();
  for (const [index, { reason, why }] of everyReason(asStoredByLastRelease).entries()) {
    const quotes = (each: Why | undefined) => JSON.stringify(each).includes(conditionMessage);
    expect(quotes(why), reason).toBe(quotes(current[index]?.why));
  }
  const old = everyReason((each) => reworded(asStoredByLastRelease(each)));
  expect(old.flatMap(({ why }) => commandsOf(why)).filter((command) => command.includes('wrong'))).toEqual([]);
});

test('no diagnosis takes a message or a sentence apart', () => {
  const text = String.raw`\w*(?:message|sentence)\w*`;
  const parses = new RegExp(
    String.raw`${text}\??\.(?:match|matchAll|split|replace|replaceAll|startsWith|endsWith|includes|indexOf|lastIndexOf)\(['"\`/]|` +
      String.raw`${text}\??\.(?:startsWith|endsWith|indexOf|lastIndexOf)\(|\.(?:exec|test)\([^;]*${text}`,
    'i',
  );
  const folders = ['core/reports/why', 'core/pools/releases', 'cli/kubectl/doctor', 'dashboard/page/rows'];
  const files = globSync(folders.map((folder) => `${folder}/**/*.ts`));
  const lines = files.flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .flatMap((line) => (parses.test(line) ? [`${file}: ${line.trim()}`] : [])),
  );
  // This one shortens a sentence that `why` has just built, and no command depends on it.
  const ofStatus = lines.filter((line) => !line.includes('constraint.sentence.split('));
  expect(files.length).toBeGreaterThan(50);
  expect(ofStatus, 'store a cause instead: see core/reports/why/status-causes.ts').toEqual([]);
});

describe('the command for the condition that the operator writes comes from its causes', () => {
  const pod = { name: 'gpu-1', isReady: false, isUnscheduled: false, restarts: 0 };
  const lost = { pod: 'gpu-2', node: 'n', reason: 'GpuLost', error: 'Xid 79', takesTasks: false } as const;
  const sidecar = { ...pod, failingContainer: { name: 'proxy', said: 'exit 1' } };
  const refused = { reason: 'DeploymentRefused', ...reportCause('PreviousTemplate', { detail: 'denied' }) } as const;

  test.each<[string, Partial<PoolReadyFacts>, string]>([
    ['a failing sidecar', { pods: [sidecar] }, 'kubectl logs -n ml gpu-1 -c proxy --tail=50'],
    ['a lost GPU', { lostGpu: reportGpuFaults([lost]) }, 'kubectl delete pod -n ml gpu-2'],
    [
      'a full quota',
      { podsRefused: 'exceeded quota: few, requested: pods=1' },
      'kubectl describe resourcequota few -n ml',
    ],
    ['a refused template', { problem: refused }, 'kubectl describe workerpools.arpeggio.dev gpu -n ml'],
    [
      'a refused template and a failing sidecar',
      { problem: refused, pods: [sidecar] },
      'kubectl logs -n ml gpu-1 -c proxy --tail=50',
    ],
  ])('for a pool with %s', (_, facts, command) => {
    const base = { namespace: 'ml', image: 'app', pods: [], replicas: 1, readyReplicas: 0, isUpToDate: true };
    const conditions = buildConditions([], [judgePoolReady({ ...base, ...facts })], { generation: 1, now: at });
    expect(whyPool(pool('gpu', { replicas: 1, conditions: conditions.map(reworded) })).command).toBe(command);
  });

  const routed = (name: string, routes: string[]) => ({ name, queueName: name, connection: 'arpeggio', routes });
  const table = buildRouteTable([routed('a', ['t*']), routed('b', ['t*']), { ...routed('c', []), tasks: [] }]);
  const queues = ['a', 'b'].map((name) => queue(name, {}, { routes: ['t*'] }));

  test.each<[string, RouteRequest, RegExp]>([
    ['no route matches', { task: 'load' }, /"name":"default"/],
    ['its queue is missing', { task: 'load', queue: 'big' }, /"name":"big"/],
    ['no TaskQueue can have the name of its queue', { task: 'load', queue: "Big'" }, /^kubectl arpeggio queues -n ml$/],
    ['its queue does not list it', { task: 'load', queue: 'c' }, /taskqueues\S+ c .*"\/spec\/tasks\/-","value":"load"/],
    ['two queues claim it', { task: 'train' }, /taskqueues\S+ a .*"\/spec\/routes\/-","value":"train"/],
  ])('for a task, if %s', (_, request, command) => {
    const found = resolveQueue(table, request);
    if (found.ok) throw new Error('the task has a queue');
    const { reason, causes } = found.error;
    expect(whyWorkflow(workflow(reason, { message: misleading, causes }), { queues }).command).toMatch(command);
    expect(whyWorkflow(workflow(reason, found.error.message))).toEqual({ sentence: found.error.message });
  });
});

test("a setting that breaks the app's calls is an error, also if the reason of the condition names a milder one", () => {
  const levelWith = (concerns: Record<string, string[]>) => {
    const verdict = judgeSettingsSafe({ AcknowledgedEarly: ['add'], ...concerns });
    const conditions = [reworded(condition('SettingsSafe', 'False', 'AcknowledgedEarly', verdict))];
    return findTroubles({ pools: [pool('gpu', { conditions })] }).map(({ level }) => level ?? 'Error');
  };
  expect(levelWith({})).toEqual(['Warning']);
  expect(levelWith({ PrefixDiffers: ['shop'] })).toEqual(['Error']);
});

test('causes fit the schema of a condition and have no control characters, whatever they quote', () => {
  const queues = Array.from({ length: 2_000 }, () => 'q'.repeat(2_000));
  const stored = causesField([{ reason: 'QueueMissing', queues, task: 'a\u001B[2J' }]);
  expect(conditionsSchema.safeParse([{ ...condition('Ready', 'False', 'Broken'), ...stored }]).success).toBe(true);
  expect(stored.causes?.[0]?.task).not.toContain('\u001B');
});
