// The `kubectl arpeggio limits` command: shows which runs hold the permits of each `spec.limit`, and which wait.
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { limitUsesOf, listNames, type LimitUse } from '#core/reports/why/runs/why-limit.ts';
import { resources } from '#io/kube/resource.ts';
import { listAll } from '../find-objects.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { outputFormatOf, printValue } from '../print-objects.ts';
import { type Column } from '../table.ts';
import { finishRead, showRead } from '../show-read.ts';

export async function showLimits(call: Invocation): Promise<number> {
  const { words } = call;
  const all = limitUsesOf(await listAll<Workflow>(call, resources.workflows));
  const items = all.filter(({ name }) => words.length === 0 || words.includes(name));
  const isWide = outputFormatOf(call) === 'wide';
  const namesOf = (names: readonly string[]): string => (isWide ? names.join(', ') : listNames(names));
  const columns: readonly Column<LimitUse>[] = [
    { title: 'NAMESPACE', of: ({ namespace }) => namespace },
    { title: 'LIMIT', of: ({ name }) => name },
    { title: 'KEY', of: ({ key }) => key },
    { title: 'RUNNING', of: ({ holders, maxRunning }) => `${holders.length}/${maxRunning}` },
    { title: 'WAITING', of: ({ waiting }) => waiting.length },
    { title: 'HOLDERS', of: ({ holders }) => namesOf(holders) },
    { title: 'NEXT', of: ({ waiting }) => namesOf(waiting) },
  ];
  const which = words.length === 0 ? 'any limit' : `limit ${words.join(' or ')}`;
  return showRead(call, finishRead(call, items), {
    printFormat: (fields) => printValue(call, { items, ...fields }),
    columns: columns.slice(isSet(call, 'allNamespaces') ? 0 : 1),
    none: `no run holds or waits for a permit of ${which}`,
  });
}
