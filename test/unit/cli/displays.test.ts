import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { graphOf } from '#core/runs/canvas/graph-element.ts';
import { LineDisplay } from '#cli/show/line-display.ts';
import { formatLogLine } from '#cli/show/log-line.ts';
import { shownStates, type ShownState } from '#cli/show/shown-state.ts';
import type { Terminal } from '#cli/show/terminal.ts';
import { TreeDisplay } from '#cli/show/tree-display.ts';

class FakeTerminal implements Terminal {
  readonly isLive = true;
  text = '';
  rows = 24;
  columns = 60;
  out(): void {
    throw new Error('a display writes to stderr only');
  }
  err(text: string): void {
    this.text += text;
  }
  size(): { readonly rows: number; readonly columns: number } {
    return { rows: this.rows, columns: this.columns };
  }
  style(_format: unknown, text: string): string {
    return text;
  }
}

const graph = graphOf({ chain: [{ task: 'load' }, { task: 'train' }], linkError: [{ task: 'told' }] });

function statesOf(states: Readonly<Record<string, ShownState>>) {
  return new Map(Object.entries(states));
}

describe('the line-by-line progress output of `arpeggio run`', () => {
  test('prints each state change once, with its details', () => {
    const terminal = new FakeTerminal();
    let nowMs = 0;
    let states = statesOf({});
    const display = new LineDisplay({ terminal, graph, see: () => ({ status: {}, states }), nowMs: () => nowMs });
    nowMs = 1_500;
    states = statesOf({ 'spec.chain[0]': { state: 'Running' }, 'spec.chain[1]': { state: 'Waiting' } });
    display.end();
    expect(terminal.text).toBe('   1.50s  Running     load  spec.chain[0]\n');
  });

  test('times an attempt from its start, and not from its last progress report', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const terminal = new FakeTerminal();
    let nowMs = 0;
    let states = statesOf({});
    const display = new LineDisplay({ terminal, graph, see: () => ({ status: {}, states }), nowMs: () => nowMs });
    for (const shown of [
      { state: 'Running' },
      { state: 'Running', attempt: 1 },
      { state: 'Running', attempt: 1, progress: '1/3' },
      { state: 'Running', attempt: 1, progress: '2/3' },
      { state: 'Succeeded', attempt: 1 },
    ] as const) {
      nowMs = nowMs + 100;
      states = statesOf({ 'spec.chain[0]': shown });
      display.show();
      vi.runAllTimers();
    }
    expect(terminal.text).toMatch(/Succeeded .* attempt 2 {2}300ms\n$/);
  });

  test("shows a task's duration, attempt and error", () => {
    const terminal = new FakeTerminal();
    const states = statesOf({
      'spec.chain[0]': { state: 'Failed', attempt: 1, message: 'ValueError: no' },
      'spec.chain[1]': { state: 'Skipped' },
      'spec.linkError[0]': { state: 'Skipped' },
    });
    new LineDisplay({ terminal, graph, see: () => ({ status: {}, states }), nowMs: () => 0 }).end();
    expect(terminal.text).toBe(
      '   0.00s  Failed      load  spec.chain[0]  attempt 2  ValueError: no\n   0.00s  Skipped     train  spec.chain[1]\n',
    );
  });
});

describe('the live progress tree of `arpeggio run`', () => {
  const see = () => ({
    status: { state: 'Running', progress: '1/2' },
    states: statesOf({
      spec: { state: 'Active' },
      'spec.chain[0]': { state: 'Succeeded' },
      'spec.chain[1]': { state: 'Running' },
    }),
  });

  test('is redrawn in place, with the output of tasks above it', () => {
    const terminal = new FakeTerminal();
    const display = new TreeDisplay({ terminal, title: 'demo', graph, see });
    display.log({ level: 'info', message: 'hello', task: 'load', path: 'spec.chain[0]', fields: { rows: 3 } });
    display.end();
    display.end();
    expect(terminal.text).toBe(
      '\x1b[?25l[load chain[0]] hello rows=3\ndemo  Running  1/2\n● chain\n├─ ✔ load\n├─ ● train\n└─ ○ linkError: told\n\x1b[?25h\x1b[?25h',
    );
  });

  test('is never wider or taller than the terminal', () => {
    const terminal = new FakeTerminal();
    terminal.rows = 6;
    terminal.columns = 20;
    const wide = graphOf({ group: Array.from({ length: 50 }, () => ({ task: 'a_task_with_a_very_long_name' })) });
    new TreeDisplay({ terminal, title: 'a title that is far too long', graph: wide, see }).end();
    const lines = terminal.text
      .replaceAll(/\x1b\[\?25[lh]/g, '')
      .trimEnd()
      .split('\n');
    expect(lines.length).toBeLessThan(6);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(20);
    expect(lines.at(-1)).toContain('more');
  });
});

describe('the progress output of `arpeggio run`', () => {
  test("shows a step's state, attempt and error from the run's status", () => {
    const shown = shownStates(statesOf({ spec: { state: 'Failed' }, 'spec.group[0]': { state: 'Failed' } }), {
      steps: [{ id: 1, path: 'spec.group[0]', task: 'a', state: 'Lost', attempt: 3 }],
      failures: [{ step: 1, path: 'spec.group[0]', task: 'a', type: 'WorkerLost', message: 'two\nlines' }],
    });
    expect(shown.get('spec')).toEqual({ state: 'Failed' });
    expect(shown.get('spec.group[0]')).toMatchObject({ state: 'Lost', attempt: 3, message: 'WorkerLost: two lines' });
  });

  test('names the task in a log line, and quotes fields that are not plain words', () => {
    const entry = {
      level: 'warn',
      message: 'm',
      task: 't',
      fields: { a: 'x y', b: 'plain', c: [1], e: new Error('no') },
    } as const;
    expect(formatLogLine(entry, new FakeTerminal())).toBe('[t] m a="x y" b=plain c=[1] e="no"');
  });
});
