import { plainLine } from '#core/base/plain-text.ts';
import type { BeatEntry } from '#core/resources/worker-pool/beat-status.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { describeBeatFailures } from '#core/reports/why/pools/beat-trouble.ts';
import { pluralize } from '#core/reports/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { findObject, kinds, listAll } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { printTable, type Column } from '../table.ts';

type Pool = WorkerPool & KubeObject;
type Row = BeatEntry & { readonly pool: Pool };

/**
 * The `kubectl arpeggio beat` command: lists the Celery beat entries of WorkerPools, with their last, next and missed
 * runs.
 */
export async function showBeat(call: Invocation): Promise<number> {
  const pools = await poolsOf(call);
  if (printObjects(call, kinds.pool, { objects: pools, isOne: call.words.length === 1 }))
    return pluginExitCodes.Succeeded;
  const isAllNamespaces = isSet(call, 'allNamespaces');
  const rows = pools.flatMap((pool) => (pool.status?.beat?.entries ?? []).map((entry) => ({ ...entry, pool })));
  const scopeText = isAllNamespaces ? 'in this cluster' : `in namespace ${call.cluster.namespace}`;
  if (pools.length === 0) call.terminal.err(`no WorkerPool ${scopeText} has celery.beat\n`);
  if (rows.length > 0)
    printTable(rows, isAllNamespaces ? [namespaceColumn, ...columns] : columns, {
      terminal: call.terminal,
      isWide: outputFormatOf(call) === 'wide',
    });
  for (const pool of pools)
    for (const warning of beatWarnings(pool)) call.terminal.err(`pool ${pool.metadata.name}: ${plainLine(warning)}\n`);
  return pluginExitCodes.Succeeded;
}

async function poolsOf(call: Invocation): Promise<readonly Pool[]> {
  if (call.words.length > 0) return Promise.all(call.words.map((name) => findObject<Pool>(call, 'pool', name)));
  return (await listAll<Pool>(call, kinds.pool)).filter(({ spec }) => spec.celery?.beat !== undefined);
}

const namespaceColumn: Column<Row> = { title: 'NAMESPACE', of: ({ pool }) => pool.metadata.namespace };

const columns: readonly Column<Row>[] = [
  { title: 'POOL', of: ({ pool }) => pool.metadata.name },
  { title: 'ENTRY', of: ({ name }) => name },
  { title: 'TASK', of: ({ task }) => task, isWide: true },
  { title: 'SCHEDULE', of: ({ schedule }) => schedule },
  { title: 'LAST', of: ({ lastRunAt }) => lastRunAt },
  { title: 'NEXT', of: ({ nextRunAt }) => nextRunAt },
  { title: 'SENT', of: ({ sent }) => sent },
  { title: 'MISSED', of: ({ missed }) => missed },
  { title: 'LAST MISSED', of: ({ lastMissedAt }) => lastMissedAt },
  { title: 'LAST TASK', of: ({ lastTaskId }) => lastTaskId, isWide: true },
];

function beatWarnings({ spec, status = {} }: Pool): readonly string[] {
  if (spec.celery?.beat === undefined) return ['celery.beat is not set'];
  const { entries = [], entryCount } = status.beat ?? {};
  return [
    ...conditionWarnings(
      status.conditions?.find(({ type }) => type === 'BeatSending'),
      entryCount,
    ),
    ...entries.flatMap(({ name, error }) => (error === undefined ? [] : [`${name} was not sent: ${error}`])),
    ...entries.flatMap(({ name, failing }) =>
      failing === undefined ? [] : [`the task of ${name} ${describeBeatFailures(failing)}`],
    ),
    ...entries.flatMap(expiryWarnings),
    ...((entryCount ?? 0) > entries.length ? [`${entries.length} of ${entryCount} entries are shown`] : []),
  ];
}

function expiryWarnings({ name, expired }: BeatEntry): readonly string[] {
  const remedy = 'raise its expires, or set autoscaling.minReplicas: 1 in the pool that runs it';
  return expired === undefined ? [] : [`${pluralize(expired.runs, 'run')} of ${name} expired in the queue: ${remedy}`];
}

function conditionWarnings(
  condition: { readonly reason: string; readonly message: string } | undefined,
  entryCount: number | undefined,
): readonly string[] {
  if (condition === undefined) return ["the operator has not reported the status of this pool's Celery beat yet"];
  if (condition.reason !== 'Sending') return [condition.message];
  return entryCount === 0 ? ['the Celery beat schedule has no entries'] : [];
}
