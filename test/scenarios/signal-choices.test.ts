import { expect, test } from 'vitest';
import { signalRowsOf } from '#core/runs/workflow/status/signal-rows.ts';
import { ComposedRun } from './composed-run.ts';

test("a Workflow's status can show a boolean or enum value that was sent to a `wait` step, but never free text", async () => {
  const size = { wait: 'size', type: 'string', enum: ['s', 'm'] };
  const run = await ComposedRun.begin({ group: [{ wait: 'ok', type: 'boolean' }, size, { wait: 'token' }] });
  for (const [name, value] of Object.entries({ ok: false, size: 'm', token: 'secret' })) await run.signal(name, value);
  await run.seen();
  const choices = (showResult: boolean) =>
    signalRowsOf(run.driver.run.view, { timeText: (ms) => new Date(ms).toISOString(), showResult }).map(
      ({ choice }) => choice,
    );
  expect(choices(true)).toEqual(['false', 'm', undefined]);
  expect(choices(false)).toEqual([undefined, undefined, undefined]);
});
