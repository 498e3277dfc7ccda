import { expect, test } from 'vitest';
import { parseSummary } from '#core/runs/history/past-run.ts';
import { pastSelectionOf } from '#core/queues/contents/select-past-workflows.ts';
import { parseSelector } from '#core/queues/contents/selector.ts';
import { showPastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import {
  earlierRunsSelectorOf,
  pastRunSelectorOf,
} from '../../../dashboard/page/workflow/history/past-run-selectors.ts';

const tasks = ['load_data', 'odd(a=1)'];
const summary = {
  uid: 'u',
  workflow: 'nightly',
  schedule: 'nightly',
  template: 'train',
  state: 'Succeeded',
  message: 'f(x=1, y) ran!',
  tasks,
  queues: ['gpu'],
};
const run = showPastWorkflow(parseSummary(JSON.stringify(summary))!, 'ml');

/** Whether the data API selects the run, or why it refuses the selector. */
function answerTo(selector: string): boolean | string {
  const fields = parseSelector(selector);
  const selection = fields.ok ? pastSelectionOf([], fields.value, 0) : fields;
  return selection.ok ? selection.value.isWanted(run) : selection.error;
}

test.each([
  ['', true],
  ['NIGHT succ load gpu ml', true],
  ['night cpu', false],
  ['f(x=1, y) ran!', true],
  ['workflow=night', false],
  ['workflow=nightly,task=load_data', true],
  ['queue!=gpu', false],
  ['state=', true],
  ['schedule=Nightly template=train', true],
  ['schedule=weekly', false],
  ['State=succeeded task=LOAD_data ', true],
  ['state!=succeeded', false],
  ['Until=2099-01-01T00:00:00Z', true],
])('the dashboard\'s search of past runs matches by words and by fields ("%s" finds the run: %s)', (words, isFound) => {
  expect(answerTo(pastRunSelectorOf(words, '24h'))).toBe(isFound);
});

test("in the dashboard's search of past runs, a typed `since=` overrides the selected time range", () => {
  const selectors = [pastRunSelectorOf('since=1h', '24h'), pastRunSelectorOf('', '24h'), pastRunSelectorOf('', '')];
  expect(selectors).toEqual(['since=1h', 'since=24h', '']);
});

test('the dashboard finds the earlier runs of the same tasks, whatever characters the task names contain', () => {
  expect(answerTo(earlierRunsSelectorOf(tasks, '2026-12-01T00:00:00Z'))).toBe(true);
});
