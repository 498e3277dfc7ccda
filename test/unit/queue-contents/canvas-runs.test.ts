import { expect, test } from 'vitest';
import { actionOfPatch } from '#core/queues/contents/canvas-run-patch.ts';
import { canvasRunSelectionOf } from '#core/queues/contents/select-canvas-runs.ts';
import { parseSelector } from '#core/queues/contents/selector.ts';
import type { CanvasRun } from '#core/queues/contents/show-canvas-run.ts';

const runOf = (state: string, spec: object = {}): CanvasRun =>
  ({ metadata: { name: 'canvas-1', namespace: 'site' }, spec, status: { state } }) as unknown as CanvasRun;

test.each([
  [{ cancel: true }, runOf('Running'), 'Cancel'],
  [{ cancel: true }, runOf('Cancelling', { cancel: true }), undefined],
  [{ retryFailed: 1, cancel: false }, runOf('Cancelled', { cancel: true }), 'Retry'],
  // A patch that is sent twice begins one round.
  [{ retryFailed: 1 }, runOf('Failed', { retryFailed: 1 }), undefined],
  [{ promote: true }, runOf('Succeeded'), 'Workflow'],
])(
  'a run that is stored only in Redis can be cancelled, retried or given a Workflow object with a patch, which acts only once: %j',
  (spec, run, wish) => {
    expect(actionOfPatch({ spec }, run)).toEqual({ ok: true, value: wish });
  },
);

test.each([
  [
    { spec: { deadline: '1h' } },
    runOf('Running'),
    'spec.deadline cannot be changed while run canvas-1 has no Workflow object',
  ],
  [{ metadata: { labels: { a: 'b' } } }, runOf('Running'), 'metadata.labels cannot be changed'],
  [{ spec: { cancel: 'yes' } }, runOf('Running'), 'spec.cancel is "yes"; give true or false'],
  [{ spec: { cancel: false } }, runOf('Cancelled', { cancel: true }), 'only if retryFailed is increased'],
  [{ spec: { retryFailed: 5 } }, runOf('Failed'), 'spec.retryFailed is 5; give 1'],
  [{ spec: { retryFailed: 1 } }, runOf('Running'), 'canvas-1 is Running'],
  [{ spec: { promote: true, cancel: true } }, runOf('Running'), 'cannot be combined'],
])(
  'the unsupported patch %j of a CanvasRun (a run stored only in Redis) is rejected with a reason, not partly ignored',
  (patch, run, sentence) => {
    expect(actionOfPatch(patch, run)).toEqual({ ok: false, error: expect.stringContaining(sentence) as string });
  },
);

test.each([
  ['', ['Live', 'Failed', 'Succeeded']],
  ['ended=false', ['Live']],
  ['ended=true,state!=Succeeded', ['Live', 'Failed']],
  ['state=Succeeded', ['Live', 'Succeeded']],
  ['ended=soon', 'ended is "soon"; give true or false'],
])(
  'listing CanvasRuns with the field selector "%s" reads only the Redis lists (live, failed, succeeded) that can hold a match',
  (text, shelves) => {
    const fields = parseSelector(text);
    const selection = canvasRunSelectionOf([], fields.ok ? fields.value : []);
    expect(selection.ok ? selection.value.shelves : selection.error).toEqual(shelves);
  },
);

test.each([
  ['', false],
  ['ended=false', false],
  ['state=Finalizing', false],
  ['state!=Succeeded,text=resize', false],
  ['ended=true,state!=Succeeded', true],
  ['state=Succeeded', true],
  ['state=NoQueue', true],
])(
  'a listing of runs skips reading those that workers run without the operator only if its selector cannot match them ("%s", skipped: %s)',
  (text, skipsWorkerDriven) => {
    const fields = parseSelector(text);
    expect(canvasRunSelectionOf([], fields.ok ? fields.value : [])).toMatchObject({ value: { skipsWorkerDriven } });
  },
);

test.each([
  ['text=0C1D7E52', '0c1d7e52'],
  ['text=resize,text=canvas-0c1d7e52-7b0e', 'canvas-0c1d7e52-7b0e'],
  ['text!=0c1d7e52', undefined],
  ['text=facade', undefined],
  ['text=2027-01-01', undefined],
])(
  'a text search of runs that workers run without the operator filters by run id only if the text looks like an id ("%s", id: %s)',
  (text, workerDrivenWith) => {
    const fields = parseSelector(text);
    expect(canvasRunSelectionOf([], fields.ok ? fields.value : [])).toMatchObject({ value: { workerDrivenWith } });
  },
);
