// Renders a list of data API objects as a Kubernetes `Table` (`meta.k8s.io/v1`), the format that `kubectl get` requests
// and prints.
import { formatDuration } from '#core/base/format-duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { plainLine } from '#core/base/plain-text.ts';

/** A column of `kubectl get`. With priority 1, it appears only with `-o wide`. */
export interface Column<Item> {
  readonly name: string;
  readonly description: string;
  readonly type?: 'integer';
  readonly priority?: 1;
  cell(item: Item, nowMs: number): string | number | undefined;
}

interface Item {
  readonly metadata: { readonly name: string };
}

/** Builds the table. `objectOf` returns the part of its object that each row includes. */
export function tableOf<Each extends Item>(
  items: readonly Each[],
  columns: readonly Column<Each>[],
  { metadata, nowMs, objectOf }: TableSettings<Each>,
): object {
  const name = { name: 'Name', type: 'string', format: 'name', description: 'The name of the object.', priority: 0 };
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: [
      name,
      ...columns.map(({ name: title, description, type = 'string', priority = 0 }) => {
        return { name: title, type, format: '', description, priority };
      }),
    ],
    rows: items.map((item) => ({
      cells: [item.metadata.name, ...columns.map((column) => sanitizeCell(column.cell(item, nowMs)))],
      object: objectOf(item),
    })),
  };
}

/**
 * Removes control characters, because names and arguments are untrusted and kubectl prints them to the terminal
 * unescaped.
 */
function sanitizeCell(cell: string | number | undefined): string | number {
  return typeof cell === 'string' ? plainLine(cell) : (cell ?? '');
}

export interface TableSettings<Each> {
  /** The metadata of the list, such as its continue token. */
  readonly metadata: object;
  readonly nowMs: number;
  readonly objectOf: (item: Each) => object | null;
}

/** Formats how long ago a time was, as kubectl shows ages. */
export function ageText(time: string | undefined, nowMs: number): string {
  const atMs = msOf(time ?? '');
  if (Number.isNaN(atMs)) return '<unknown>';
  return nowMs - atMs < 1_000 ? '0s' : formatDuration(Math.floor((nowMs - atMs) / 1_000) * 1_000);
}
