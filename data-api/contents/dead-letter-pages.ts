// Paginates the dead letters of TaskQueues for the data API, queue by queue, and applies the request's selectors. The
// continue token names the last entry, so a list can be resumed even if entries were removed in between.
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import type { ListEntry } from '#core/queues/contents/list-entry.ts';
import { isSelected, type Requirement } from '#core/queues/contents/selector.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { decodeToken, encodeToken, invalidToken } from '../serving/continue-token.ts';
import type { OpenQueue, QueueGateway } from './queue-gateway.ts';
import type { Page, Selection } from './served-resource.ts';

/** How objects are built from the entries of a queue. */
export interface ListedKind<Item> {
  /** `position` counts the entries of the queue from 1. */
  readonly show: (entry: ListEntry, queue: OpenQueue, position: number) => Item;
  /** The fields that a `fieldSelector` may use, besides the name and the namespace. */
  readonly fieldsOf: (item: Item) => Readonly<Record<string, string>>;
}

/** Where a page ended: in which queue, after how many of its entries, and the mark of the last entry. */
interface PageCursor {
  readonly queue: string;
  readonly passed: number;
  readonly mark: string;
}

/** Returns one page of dead letters. */
export async function pageOfEntries<Item extends ApiObject>(
  gateway: QueueGateway,
  selection: Selection,
  kind: ListedKind<Item>,
): Promise<Page<Item>> {
  const items: Item[] = [];
  const warnings: string[] = [];
  const after = decodeCursor(selection.after);
  const queues = (await gateway.list(selection.namespace)).filter((each) => mayHaveMatches(each, selection, after));
  let next: string | undefined;
  await gateway.visit(queues, warnings, async (queue, taskQueue) => {
    const start = after?.queue === keyOf(taskQueue) ? await resume(queue, after) : 0;
    const last = await collect(items, { queue, start }, { kind, selection });
    if (last !== undefined) next = encodeToken({ queue: keyOf(taskQueue), ...last } satisfies PageCursor);
    return last !== undefined;
  });
  return { items, warnings, next };
}

/** Adds the entries of a queue to the page. Returns the last entry if the page is full. */
async function collect<Item extends ApiObject>(
  items: Item[],
  { queue, start }: { readonly queue: OpenQueue; readonly start: number },
  { kind, selection }: { readonly kind: ListedKind<Item>; readonly selection: Selection },
): Promise<Omit<PageCursor, 'queue'> | undefined> {
  for await (const { entry, position: passed } of queue.contents.dead.read({ start })) {
    const item = kind.show(entry, queue, passed);
    if (!isWanted(item, kind, selection)) continue;
    items.push(item);
    if (items.length === selection.limit) return { passed, mark: entry.mark };
  }
  return undefined;
}

/**
 * Returns how many entries to skip for the next page. The list may have become shorter, so the last entry that was
 * shown is searched for. If that was removed too, the list restarts from its beginning, because showing an entry twice
 * is better than missing it.
 */
async function resume(queue: OpenQueue, { passed, mark }: PageCursor): Promise<number> {
  for (const start of [Math.max(0, passed - 1), 0]) {
    for await (const { entry, position } of queue.contents.dead.read({ start })) {
      if (entry.mark === mark) return position;
      if (position >= passed) break;
    }
  }
  return 0;
}

/** Whether the selectors can match an object of this queue, and earlier pages have not finished the queue. */
function mayHaveMatches(taskQueue: TaskQueue, { labels, fields }: Selection, after: PageCursor | undefined): boolean {
  if (after !== undefined && keyOf(taskQueue) < after.queue) return false;
  const isOfQueue = ({ key }: Requirement): boolean => key === 'queue';
  return isSelected({ queue: taskQueue.metadata.name }, [...labels, ...fields].filter(isOfQueue));
}

function isWanted<Item extends ApiObject>(item: Item, kind: ListedKind<Item>, { labels, fields }: Selection): boolean {
  if (!isSelected(item.metadata.labels, labels)) return false;
  if (fields.length === 0) return true;
  const { name, namespace } = item.metadata;
  const known = { 'metadata.name': name, 'metadata.namespace': namespace, ...kind.fieldsOf(item) };
  const unknown = fields.find(({ key }) => !(key in known));
  if (unknown === undefined) return isSelected(known, fields);
  throw new ApiFailure(
    'BadRequest',
    `cannot select by field ${unknown.key}; the supported fields are ${Object.keys(known).join(', ')}`,
  );
}

function keyOf({ metadata: { namespace, name } }: TaskQueue): string {
  return `${namespace}/${name}`;
}

function decodeCursor(text: string | undefined): PageCursor | undefined {
  if (text === undefined) return undefined;
  const { queue, passed, mark } = decodeToken(text) as PageCursor;
  if (typeof queue === 'string' && Number.isInteger(passed) && passed >= 0) return { queue, passed, mark };
  throw invalidToken();
}
