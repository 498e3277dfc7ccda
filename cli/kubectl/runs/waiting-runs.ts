// `kubectl arpeggio get --waiting`: lists the runs that wait for a signal, with a row for each step that waits.
import { formatDuration } from '#core/base/format-duration.ts';
import type { WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import { signalTitleOf } from '#core/why/runs/why-signal.ts';
import { resources } from '#io/kube/resource.ts';
import { findWorkflow, listRuns } from '../find-objects.ts';
import { withNamespaceColumn } from '../fleet/list-objects.ts';
import { ageOf } from '../fleet/queues.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { printTable, type Column } from '../table.ts';
import type { Run } from './canvas-runs.ts';

type Row = Run & { readonly awaited: WaitingFor };

export async function showWaitingRuns(call: Invocation): Promise<number> {
  const objects = (await readRuns(call)).filter(({ status }) => (status?.waitingFor?.length ?? 0) > 0);
  if (printObjects(call, resources.workflows, { objects, isOne: false })) return pluginExitCodes.Succeeded;
  const rows = objects.flatMap((run) => (run.status?.waitingFor ?? []).map((awaited) => ({ ...run, awaited })));
  const isAllNamespaces = isSet(call, 'allNamespaces');
  const scope = isAllNamespaces ? 'in this cluster' : `in namespace ${call.cluster.namespace}`;
  const columns = withNamespaceColumn(columnsAt(Date.now()), isAllNamespaces);
  if (rows.length === 0) call.terminal.err(`no run waits for a signal ${scope}\n`);
  else printTable(rows, columns, { terminal: call.terminal, isWide: outputFormatOf(call) === 'wide' });
  return pluginExitCodes.Succeeded;
}

async function readRuns(call: Invocation): Promise<readonly Run[]> {
  if (call.words.length > 0) return Promise.all(call.words.map((name) => findWorkflow(call, name)));
  return (await listRuns(call, { maxRuns: Infinity, fieldSelector: 'state=WaitingForSignal' })).runs;
}

function columnsAt(nowMs: number): readonly Column<Row>[] {
  const timeLeftOf = ({ awaited: { expiresAt } }: Row): string | undefined =>
    expiresAt === undefined ? undefined : formatDuration(Math.max(0, Date.parse(expiresAt) - nowMs));
  return [
    { title: 'NAME', of: ({ metadata }) => metadata.name },
    { title: 'SIGNAL', of: ({ awaited }) => signalTitleOf(awaited) },
    { title: 'TYPE', of: ({ awaited }) => awaited.type ?? 'any' },
    { title: 'WAITED', of: ({ awaited }) => ageOf(awaited.since, nowMs) },
    { title: 'FAILS IN', of: timeLeftOf },
  ];
}
