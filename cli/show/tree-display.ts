// Shows the progress of a run on an interactive terminal, as a tree of its elements that is redrawn in place.
import { formatElementRow, type GraphElement } from '#core/runs/canvas/graph-element.ts';
import { describePass } from '#core/runs/workflow/status/describe-pass.ts';
import { describeCacheUse } from '#core/tasks/cache/describe-cache-use.ts';
import { fittingRows, type TreeRow } from '../graph/tree-rows.ts';
import { LiveArea } from './live-area.ts';
import { formatLogLine, type LogEntry } from './log-line.ts';
import type { RunDisplay, RunSnapshot } from './run-display.ts';
import { markOf, type ShownState } from './shown-state.ts';
import type { Terminal } from './terminal.ts';
import { Throttle } from './throttle.ts';

export interface TreeDisplayOptions {
  readonly terminal: Terminal;
  readonly title: string;
  readonly graph: GraphElement;
  readonly see: () => RunSnapshot;
  /** The minimum time between two redraws. Default: 80. */
  readonly pauseMs?: number;
}

const priorityByState: Readonly<Record<string, number>> = { Failed: 3, Lost: 3, Running: 2, Active: 2, Retrying: 2 };

/** Draws the tree within the terminal's height. Task logs scroll by above it. */
export class TreeDisplay implements RunDisplay {
  readonly #options: TreeDisplayOptions;
  readonly #pendingLogLines: string[] = [];
  readonly #throttle: Throttle;
  readonly #area: LiveArea;

  constructor(options: TreeDisplayOptions) {
    this.#options = options;
    this.#throttle = new Throttle(options.pauseMs ?? 80, () => this.#draw());
    const { terminal } = options;
    this.#area = new LiveArea({ write: (text) => terminal.err(text), columns: () => terminal.size().columns });
  }

  show(): void {
    this.#throttle.schedule();
  }

  log(entry: LogEntry): void {
    this.say(formatLogLine(entry, this.#options.terminal));
  }

  say(text: string): void {
    this.#pendingLogLines.push(text);
    this.show();
  }

  end(): void {
    this.#throttle.end();
    this.#area.end();
  }

  #draw(): void {
    const { rows } = this.#options.terminal.size();
    this.#area.draw(this.#lines(rows - 1), this.#pendingLogLines.splice(0));
  }

  #lines(maxRows: number): readonly string[] {
    const { title, terminal, graph, see } = this.#options;
    const { status, states } = see();
    const { colour } = markOf(status.state ?? 'Waiting');
    const head = `${terminal.style('bold', title)}  ${terminal.style(colour, status.state ?? '')}  ${status.progress ?? ''}`;
    const rows = fittingRows(graph, maxRows - 1, ({ path }) => priorityByState[states.get(path)?.state ?? ''] ?? 0);
    const shown = rows.length <= maxRows - 1 ? rows : rows.slice(0, maxRows - 2);
    const hidden = rows.length - shown.length;
    const rest = hidden === 0 ? [] : [terminal.style('dim', `… ${hidden} more lines`)];
    return [head, ...shown.map((row) => formatRow(row, states, terminal)), ...rest];
  }
}

function formatRow(
  { lead, element, hidden }: TreeRow,
  states: ReadonlyMap<string, ShownState>,
  terminal: Terminal,
): string {
  if (element === undefined) return terminal.style('dim', `${lead}… ${hidden ?? 0} more`);
  const shown = states.get(element.path) ?? { state: 'Waiting' };
  const { mark, colour } = markOf(shown.state);
  const details = [
    ...(shown.progress === undefined ? [] : [shown.progress]),
    ...[describeCacheUse(shown) ?? [], describePass(shown) ?? []].flat(),
    ...(shown.attempt === undefined ? [] : [`attempt ${shown.attempt + 1}`]),
    ...(shown.message === undefined ? [] : [terminal.style('red', shown.message)]),
  ];
  const text = `${terminal.style('dim', lead)}${terminal.style(colour, mark)} ${formatElementRow(element)}`;
  return details.length === 0 ? text : `${text}  ${details.join('  ')}`;
}
