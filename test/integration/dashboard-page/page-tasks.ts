import { existsSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { current } from 'arpeggio';

export function load(..._args: unknown[]): number {
  return 1;
}

export function add(value: number): number {
  return value + 1;
}

/** Keeps its worker busy until that is killed. */
export function hold(..._args: unknown[]): Promise<never> {
  return new Promise(() => undefined);
}

/** Ends when the file exists. */
export async function await_file(path: string): Promise<void> {
  while (!existsSync(path)) await setTimeout(20);
}

/** Fails until the file exists. Its error would show `invoice_exe.pdf` if the page let it reverse text. */
export function open_file(path: string): void {
  if (!existsSync(path)) throw new Error('cannot open invoice_\u202efdp.exe');
}

export function make_thumbnail(): never {
  current().log.info('reading the image', { name: 'beach.heic' });
  throw new TypeError('beach.heic is of an unknown format: heic');
}

/** Its name and its error are HTML, which the page has to show as text. */
function fail(): never {
  current().log.info('this line is in the log of the task');
  throw new TypeError('<img src=x onerror="document.title=1"> & <b>bold</b>');
}

export { fail as '<b/onclick=alert(1)>' };

/** Its name is long, and its error has its cause at the end. */
export function reconcile_the_invoices_of_all_subsidiaries_with_their_ledgers(): never {
  const place = 'https://ledger.accounting.example/subsidiaries/northern-europe/invoices/reconciliation';
  throw new RangeError(
    `the ledger at ${place} did not take the invoices of the last quarter, because its books are closed`,
  );
}

/** The items of a sweep. */
export function grid(): object[] {
  return [2, 4, 8, 16].map((depth) => ({ depth, model: '<b>' }));
}

export function fit({ depth }: { readonly depth: number }): object {
  const accuracy = { 2: 0.5, 8: 0.92, 16: 0.9 }[depth];
  if (accuracy === undefined) throw new RangeError('the fit diverged');
  return { accuracy, size: { leaves: depth * 2 }, losses: Array.from({ length: 100 }, () => 1) };
}

export function same(value: unknown): unknown {
  return value;
}

export function split(document: string): string[] {
  if (document === 'corrupt.pdf') throw new RangeError('it has no pages');
  return [`${document} 1`, `${document} 2`];
}
