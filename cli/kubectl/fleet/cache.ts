// The `kubectl arpeggio cache list|clear` command: lists or deletes the cached results of tasks with `cache`, through
// the data API.
import { pluralize } from '#core/reports/why/why.ts';
import type { CacheEntryFields } from '#core/resources/queue-contents/cache-entry.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { printObjects } from '../print-objects.ts';
import { dataResources } from '../runs/read-run.ts';
import { type Column } from '../table.ts';
import { ageOf } from './queues.ts';
import { withNamespaceColumn } from './list-objects.ts';
import { sortOldestFirst } from '../find-objects.ts';
import { exitCodeOfRead, finishRead, showRead } from '../show-read.ts';

type Entry = CacheEntryFields & KubeObject;

const resource = dataResources.cacheEntries;

/** The options that filter entries by the field of the same name. */
const filterFields = ['task', 'workflow'] as const;

export async function handleCache(call: Invocation): Promise<number> {
  const [action = 'list'] = call.words;
  if (action !== 'list' && action !== 'clear')
    throw new Unusable(`unknown command "cache ${action}"; use cache list or cache clear`);
  return action === 'list' ? list(call) : clear(call);
}

/** Empty if no filter was given. */
function fieldSelectorOf(call: Invocation): string {
  const terms = filterFields.flatMap((field) => {
    const value = textOption(call, field);
    return value === undefined ? [] : [`${field}=${value}`];
  });
  return terms.join(',');
}

async function list(call: Invocation): Promise<number> {
  const { cluster, signal } = call;
  const isAll = isSet(call, 'allNamespaces');
  const scope = { resource, ...(isAll ? {} : { namespace: cluster.namespace }) };
  const found = await listObjects<Entry>(cluster.client, scope, signal);
  const objects = sortOldestFirst(found.objects).filter((entry) =>
    filterFields.every((field) => (textOption(call, field) ?? entry[field]) === entry[field]),
  );
  return showRead(call, finishRead(call, objects), {
    printFormat: (fields) => printObjects(call, resource, { objects, ...fields }),
    columns: withNamespaceColumn(columnsOf(Date.now()), isAll),
    none: 'the cache has no such entries',
  });
}

function columnsOf(nowMs: number): readonly Column<Entry>[] {
  return [
    { title: 'NAME', of: ({ metadata }) => metadata.name, isWide: true },
    { title: 'TASK', of: ({ task }) => task },
    { title: 'VERSION', of: ({ version }) => version },
    { title: 'WORKFLOW', of: ({ workflow }) => workflow },
    { title: 'IMAGE', of: ({ image = '' }) => image, isWide: true },
    { title: 'BYTES', of: ({ bytes, largeBytes = 0 }) => bytes + largeBytes },
    { title: 'AGE', of: ({ metadata }) => ageOf(metadata.creationTimestamp, nowMs) },
    { title: 'EXPIRES', of: ({ expiresAt }) => expiresAt },
  ];
}

async function clear(call: Invocation): Promise<number> {
  const { client, namespace } = call.cluster;
  const fieldSelector = fieldSelectorOf(call);
  if (isSet(call, 'allNamespaces')) throw new Unusable('-A is only for cache list; name one namespace with -n');
  if (textOption(call, 'output') !== undefined) throw new Unusable('-o is only for cache list');
  if (isSet(call, 'all') === (fieldSelector !== ''))
    throw new Unusable(
      'select the entries to clear with --task or --workflow, or pass --all; cache list shows the entries',
    );
  let count = 0;
  let after = '';
  do {
    const path = collectionPath(resource, namespace);
    const query = { fieldSelector, continue: after };
    const page = JSON.parse(await client.call({ method: 'DELETE', path, query })) as DeletedPage;
    count += page.items.length;
    after = page.metadata.continue ?? '';
  } while (after !== '');
  call.terminal.out(`${pluralize(count, 'cached result')} cleared\n`);
  return exitCodeOfRead(finishRead(call, count));
}

interface DeletedPage {
  readonly items: readonly unknown[];
  readonly metadata: { readonly continue?: string };
}
