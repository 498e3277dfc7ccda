// The `kubectl arpeggio keys` command: shows the busiest keys of TaskQueues with `perKey`, and how many calls `unique`
// has deduplicated.
import { plainLine } from '#core/base/plain-text.ts';
import { isKeyed } from '#core/queues/contents/waiting/expected-wait.ts';
import { keyCell, numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { BusyKey } from '#core/resources/queue-contents/parked.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { keyRuleWarnings, keysText } from '#core/reports/why/queues/why-keys.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { printObjects } from '../print-objects.ts';
import { printTable, type Column } from '../table.ts';
import { selectQueues } from './select-queues.ts';
import { keyBacklogs, readKeys, type QueueKeys } from './read-keys.ts';

// The key is the last column, so that a long key does not displace the numbers.
const columns: readonly Column<BusyKey>[] = [
  { title: 'WAITING', of: ({ waiting }) => waiting },
  { title: 'RUNNING', of: ({ running }) => running },
  { title: 'MERGED', of: ({ merged }) => merged },
  { title: 'KEY', of: keyCell },
];

export async function showKeys(call: Invocation): Promise<number> {
  const { terminal, words } = call;
  const shown: (readonly [TaskQueue, QueueKeys])[] = [];
  for (const queue of await keyedQueues(call)) shown.push([queue, await keysOf(call, queue)]);
  const objects = shown.map(([, keys]) => keys);
  if (objects.some(({ busiestKeys }) => busiestKeys?.some(({ line, key }) => line === 'Key' && key === undefined)))
    terminal.err(
      'the keys are hidden because they are task arguments: to see them, you need the ClusterRole "edit", or ' +
        'permission to get keybacklogs\n',
    );
  if (printObjects(call, keyBacklogs, { objects, isOne: words.length === 1 })) return pluginExitCodes.Succeeded;
  if (shown.length === 0) terminal.err('no TaskQueue here has perKey or unique\n');
  for (const [at, [queue, keys]] of shown.entries()) {
    terminal.out(`${at === 0 ? '' : '\n'}${plainLine(formatHeading(call, queue, keys))}\n`);
    const { busiestKeys = [] } = keys;
    if (busiestKeys.length > 0) printTable(busiestKeys, columns, { terminal, isWide: true });
    const warnings = keyRuleWarnings({ metadata: queue.metadata, spec: queue.spec }, keys);
    for (const { sentence } of warnings) terminal.out(`Note: ${plainLine(sentence)}\n`);
  }
  return pluginExitCodes.Succeeded;
}

async function keyedQueues(call: Invocation): Promise<readonly TaskQueue[]> {
  const queues = await selectQueues(call);
  const plain = queues.find((queue) => !isKeyed(queue));
  if (plain === undefined || call.words.length === 0) return queues.filter(isKeyed);
  throw new Unusable(
    `TaskQueue ${plain.metadata.name} has neither spec.perKey nor spec.unique, so it has no keys to show`,
  );
}

async function keysOf(call: Invocation, { metadata }: TaskQueue): Promise<QueueKeys> {
  const keys = await readKeys(call, metadata);
  if (keys !== undefined) return keys;
  throw new Unusable(
    `the data API has no key counts for queue ${metadata.name}; run kubectl arpeggio doctor to find out why`,
  );
}

function formatHeading(call: Invocation, { metadata, spec }: TaskQueue, keys: QueueKeys): string {
  const parts = [
    `${numberText(keys.waiting)} waiting`,
    keys.parked === undefined
      ? 'its perKey or unique settings are not in effect yet'
      : `${numberText(keys.parked)} parked in per-key queues`,
    ...(spec.perKey === undefined ? [] : [`${keysText(keys)} (read from ${spec.perKey.key})`]),
    ...(spec.unique === undefined || keys.merged === undefined
      ? []
      : [`${numberText(keys.merged)} merged as duplicates so far`]),
  ];
  return `queue ${isSet(call, 'allNamespaces') ? `${metadata.namespace}/` : ''}${metadata.name}: ${parts.join(', ')}`;
}
