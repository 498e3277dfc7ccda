import type { Figure } from './row.ts';

/** One figure with its measured values; `peer` is absent where Celery was not measured. */
export type Measured = { readonly figure: Figure; readonly ours: number; readonly peer?: number };

const head = ['what', 'Arpeggio', 'Celery', 'ratio', 'target', ''] as const;

/** The table in Markdown, so that it can be pasted into a page. Its notes follow as a list. */
export function tableText(measured: readonly Measured[]): string {
  const lines = [head, ...measured.map(lineOf)];
  const widths = head.map((_, column) => Math.max(3, ...lines.map((line) => (line[column] ?? '').length)));
  const rule = widths.map((width, column) => (isText(column) ? '-'.repeat(width) : `${'-'.repeat(width - 1)}:`));
  const shown = lines.map((line) => line.map((text, column) => pad(text, widths[column] ?? 0, column)));
  const notes = measured.flatMap(({ figure }) =>
    figure.note === undefined ? [] : [`- ${figure.what}: ${figure.note}`],
  );
  const [names = [], ...rows] = shown;
  const table = [names, rule, ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  return [...table, ...(notes.length === 0 ? [] : ['', ...notes])].join('\n');
}

/** Whether the target is reached; undefined where there is none. */
export function isMet({ figure: { target, better }, ours }: Measured): boolean | undefined {
  if (target === undefined) return undefined;
  return better === 'Lower' ? ours < target : ours >= target;
}

/** How many times better than the peer; undefined without one. */
export function ratioOf({ figure: { better }, ours, peer }: Measured): number | undefined {
  if (peer === undefined) return undefined;
  return better === 'Lower' ? peer / ours : ours / peer;
}

function lineOf(measured: Measured): readonly string[] {
  const { figure, ours, peer } = measured;
  const ratio = ratioOf(measured);
  const met = isMet(measured);
  return [
    figure.what,
    amount(ours, figure.unit),
    peer === undefined ? '–' : amount(peer, figure.unit),
    ratio === undefined ? '–' : `${short(ratio)}×`,
    figure.target === undefined
      ? '–'
      : `${figure.better === 'Lower' ? '<' : '≥'} ${amount(figure.target, figure.unit)}`,
    met === undefined ? '' : met ? 'met' : 'NOT MET',
  ];
}

function amount(value: number, unit: Figure['unit']): string {
  return unit === '' ? short(value) : `${short(value)} ${unit}`;
}

function short(value: number): string {
  if (Number.isNaN(value)) return '?';
  if (value >= 100) return Math.round(value).toLocaleString('en-US');
  return value.toFixed(value >= 10 ? 1 : 2).replace(/\.?0+$/, '');
}

function pad(text: string, width: number, column: number): string {
  return isText(column) ? text.padEnd(width) : text.padStart(width);
}

function isText(column: number): boolean {
  return column === 0 || column === head.length - 1;
}
