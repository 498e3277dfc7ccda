// Shows the progress of a run as plain lines, one for each state change. Used when the output is not an interactive
// terminal.
import { plainLine } from '#core/base/plain-text.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import { describePass } from '#core/runs/workflow/status/describe-pass.ts';
import { describeCacheUse } from '#core/tasks/cache/describe-cache-use.ts';
import { formatLogLine, type LogEntry } from './log-line.ts';
import type { RunDisplay, RunSnapshot } from './run-display.ts';
import { isEnded, markOf, type ShownState } from './shown-state.ts';
import type { Terminal } from './terminal.ts';
import { Throttle } from './throttle.ts';

export interface LineDisplayOptions {
  readonly terminal: Terminal;
  readonly graph: GraphElement;
  readonly see: () => RunSnapshot;
  readonly nowMs: () => number;
}

/** Transient states that are not printed, because the next state implies them. */
const unprintedStates: ReadonlySet<string> = new Set(['Waiting', 'Queued', 'Held', 'Active']);
const throttleMs = 20;

/** Prints lines such as `   1.2s  Succeeded   add  spec.chain[0]  0.3s`. */
export class LineDisplay implements RunDisplay {
  readonly #options: LineDisplayOptions;
  readonly #elements: readonly GraphElement[];
  readonly #lastPrinted = new Map<string, string>();
  readonly #phases = new Map<string, { readonly phase: string; readonly sinceMs: number }>();
  readonly #begunAtMs: number;
  readonly #throttle = new Throttle(throttleMs, () => this.#printChanges());

  constructor(options: LineDisplayOptions) {
    this.#options = options;
    this.#elements = shownElements(options.graph);
    this.#begunAtMs = options.nowMs();
  }

  show(): void {
    this.#throttle.schedule();
  }

  log(entry: LogEntry): void {
    const { terminal } = this.#options;
    terminal.err(`${formatLogLine(entry, terminal)}\n`);
  }

  say(text: string): void {
    this.#options.terminal.err(`${text}\n`);
  }

  end(): void {
    this.#throttle.end();
  }

  #printChanges(): void {
    const { states } = this.#options.see();
    for (const element of this.#elements) {
      const shown = states.get(element.path);
      if (shown === undefined || unprintedStates.has(shown.state) || isUntriggeredHandler(element, shown)) continue;
      const stateKey = [shown.state, shown.attempt, shown.progress, shown.pass].join(' ');
      if (this.#lastPrinted.get(element.path) === stateKey) continue;
      this.#lastPrinted.set(element.path, stateKey);
      this.#options.terminal.err(`${this.#formatLine(element, shown)}\n`);
    }
  }

  #formatLine(element: GraphElement, shown: ShownState): string {
    const { terminal, nowMs } = this.#options;
    const now = nowMs();
    const since = this.#enterPhase(element, shown, now);
    const elapsed = `${((now - this.#begunAtMs) / 1_000).toFixed(2)}s`.padStart(8);
    const { colour } = markOf(shown.state);
    const parts = [
      `${elapsed}  ${terminal.style(colour, shown.state.padEnd(10))}`,
      `${formatLabel(element)}  ${terminal.style('dim', element.path)}`,
      ...(shown.attempt === undefined ? [] : [`attempt ${shown.attempt + 1}`]),
      ...(shown.progress === undefined ? [] : [shown.progress]),
      ...[describeCacheUse(shown) ?? [], describePass(shown) ?? []].flat(),
      ...(isEnded(shown.state) && since !== undefined ? [formatDuration(now - since)] : []),
      ...(shown.message === undefined ? [] : [shown.message]),
    ];
    return parts.join('  ');
  }

  /**
   * Records the element's current phase, and returns when its previous one began. Neither progress nor a retry within a
   * map starts a new phase.
   */
  #enterPhase({ path, kind }: GraphElement, { state, attempt }: ShownState, nowMs: number): number | undefined {
    const before = this.#phases.get(path);
    const phase = kind === 'map' ? kind : [state, attempt].join(' ');
    if (before?.phase !== phase) this.#phases.set(path, { phase, sinceMs: nowMs });
    return before?.sinceMs;
  }
}

function formatLabel({ name, label }: GraphElement): string {
  return plainLine(name === undefined ? label : `${label} (${name})`);
}

/** Returns the elements whose states are printed: tasks, maps, waits, loops and handlers. */
function shownElements(element: GraphElement): readonly GraphElement[] {
  const below = element.children.flatMap(shownElements);
  const isComposite = element.kind === 'chain' || element.kind === 'group' || element.kind === 'chord';
  return isComposite && element.isRetried !== true ? below : [element, ...below];
}

/** Whether this is a callback or errback that was never triggered. Printing it as skipped would be misleading. */
function isUntriggeredHandler({ path }: GraphElement, { state }: ShownState): boolean {
  return state === 'Skipped' && /\.link(?:Error)?\[/.test(path);
}
