import { expect, test } from 'vitest';
import { encodeTaskId, run48Of } from '#core/base/task-id.ts';
import type { EndedSpan, Tracing } from '#core/reports/telemetry/trace.ts';
import type { RunSettings } from '#operator/engine/ports/run-settings.ts';
import { RunTrace } from '#operator/engine/run/run-trace.ts';

const traceId = '0af7651916cd43dd8448eb211c80319c';
const traceparent = `00-${traceId}-b7ad6b7169203331-01`;
const uids = ['11111111-2222-4333-8444-555555555555', '66666666-7777-4888-9999-000000000000'];

/** The spans of a task and of its run, for each of two Workflows. */
function spansOf(named: Pick<RunSettings, 'trace' | 'origin'>): readonly EndedSpan[] {
  const spans: EndedSpan[] = [];
  const tracing: Tracing = { isSampled: () => true, add: (span) => void spans.push(span) };
  for (const uid of uids) {
    const run48 = run48Of(uid);
    const trace = RunTrace.of({ run: { name: 'w', namespace: 'n', uid }, ...named }, run48, tracing);
    const id = encodeTaskId({ run48, round: 0, step: 0, member: 0, attempt: 0, kind: 'Message' });
    const times = { startMs: 1, endMs: 2 };
    trace?.addTask({ id, task: 'a', round: 0, ...times }, { queue: 'q', routingKey: 'q', outcome: 'succeeded' });
    trace?.addRound({ uid, run48, round: 0, roundsAt: [] }, 'Succeeded', times);
    expect(trace?.headersOf(id).traceparent).toBe(`00-${spans.at(-1)?.traceId ?? ''}-${spans.at(-2)?.spanId ?? ''}-01`);
  }
  expect(new Set(spans.map(({ spanId }) => spanId)).size).toBe(4);
  return spans;
}

test('each workflow run has its own OpenTelemetry trace', () => {
  const spans = spansOf({});
  expect(spans.map((span) => span.traceId)).toEqual(
    uids.flatMap((uid) => [uid, uid]).map((uid) => uid.replaceAll('-', '')),
  );
  expect(spans[1]?.parentId).toBeUndefined();
  expect(spans[0]?.parentId).toBe(spans[1]?.spanId);
});

test('a workflow run that was requested within an OpenTelemetry trace belongs to that trace', () => {
  const spans = spansOf({ trace: { traceparent } });
  expect(new Set(spans.map((span) => span.traceId))).toEqual(new Set([traceId]));
  expect([spans[1]?.parentId, spans[3]?.parentId]).toEqual(['b7ad6b7169203331', 'b7ad6b7169203331']);
});

test.each([
  [{ schedule: 'nightly', template: 'train' }, 'workflow nightly'],
  [{ template: 'train' }, 'workflow train'],
  [{}, 'workflow'],
])(
  "a run's span also has a name that is the same for every run of its schedule or template (%j: %s)",
  (origin, stableName) => {
    expect(spansOf({ origin })[1]).toMatchObject({ name: 'workflow w', stableName });
  },
);
