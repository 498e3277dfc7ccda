import { expect, onTestFinished, test, vi } from 'vitest';
import { RunCanceller, type RunCancellerOptions } from '#cli/local/run-canceller.ts';

test('`arpeggio run` treats Ctrl-C signals within one second as a single cancel, and exits at once on a later Ctrl-C', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const configure = vi.fn();
  const display = { say: vi.fn(), end: vi.fn() };
  const others = process.listeners('SIGINT');
  const parts = { run: { configure }, display, terminal: { err: vi.fn() } };
  const cancelling = new RunCanceller(parts as unknown as RunCancellerOptions);
  onTestFinished(() => {
    cancelling.end();
    exit.mockRestore();
    vi.useRealTimers();
  });
  const pressAfter = (ms: number): void => {
    vi.advanceTimersByTime(ms);
    for (const listener of process.listeners('SIGINT')) if (!others.includes(listener)) listener('SIGINT');
  };

  for (const ms of [5_000, 0, 1_000]) pressAfter(ms);
  expect(configure.mock.calls).toEqual([[{ cancel: true }]]);
  expect(exit).not.toHaveBeenCalled();
  pressAfter(1);
  expect(exit.mock.calls).toEqual([[130]]);
});
