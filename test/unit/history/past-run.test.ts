import { expect, test } from 'vitest';
import { parseDetails, parseSummary } from '#core/runs/history/past-run.ts';
import { tableOf } from '#core/queues/contents/table.ts';
import { pastWorkflowColumns, showPastWorkflow } from '#core/queues/contents/show-past-workflow.ts';

test('the history record of a past run is parsed without loss, including fields that later versions add', () => {
  const written = {
    uid: 'u',
    workflow: 'nightly',
    state: 'Failed',
    message: 'it failed',
    finishedAt: '2026-12-24T04:00:00Z',
    total: 3,
    done: 2,
    failed: 1,
    tasks: ['load'],
    queues: ['gpu'],
    labels: { team: 'a' },
    later: [1],
  };
  expect(parseSummary(JSON.stringify(written))).toEqual(written);
});

test.each(['', 'null', '7', '{"uid":"u"}', '{"uid":7,"workflow":"nightly"}'])(
  'malformed text is not accepted as the history record of a past run: %s',
  (text) => {
    expect(parseSummary(text)).toBeUndefined();
  },
);

test('a history record in Redis whose fields have the wrong types can still be listed as a past run', () => {
  const odd = {
    uid: 'u',
    workflow: 'nightly',
    tasks: 5,
    queues: null,
    labels: [],
    state: {},
    finishedAt: 7,
    total: '',
  };
  const summary = parseSummary(JSON.stringify(odd));
  const run = summary && showPastWorkflow(summary, 'ml', parseDetails('{"failures":{},"steps":"x"}'));
  const table = tableOf(run ? [run] : [], pastWorkflowColumns, { metadata: {}, objectOf: () => null, nowMs: 0 });
  expect(JSON.stringify(table)).toContain('"0/0"');
  expect(run).toMatchObject({ state: '', queues: [], failures: [], steps: [] });
});
