import { expect, test } from 'vitest';
import { runWorkflow, sleep, startWorkflow } from 'arpeggio/testing';
import * as tasks from './tasks.ts';

const pipeline = new URL('workflow.yaml', import.meta.url);

/** The tasks of the pipeline, if these files cannot be read. */
function withDamaged(...damaged: number[]) {
  const extract_features = (files: number[]) => {
    if (files.some((file) => damaged.includes(file))) throw new RangeError('a file is damaged');
    return tasks.extract_features(files);
  };
  return { ...tasks, extract_features };
}

test('the pipeline trains a good model from its eight files', async () => {
  const run = await runWorkflow(pipeline, { tasks });
  expect(run.state).toBe('Succeeded');
  expect(run.result).toMatchObject({ rows: 47, beatsBaseline: true });
  expect(run.callsOf('extract_features')).toHaveLength(4);
});

test('the pipeline leaves out a single damaged batch', async () => {
  const run = await runWorkflow(pipeline, { tasks: withDamaged(0) });
  expect(run).toMatchObject({ state: 'Succeeded', result: { rows: 35 } });
});

test('two damaged batches of a city fail the pipeline, and nothing is trained', async () => {
  const run = await runWorkflow(pipeline, { tasks: withDamaged(0, 2) });
  expect(run.state).toBe('Failed');
  expect(run.failures.map(({ type }) => type)).toContain('TooManyFailures');
  expect(run.callsOf('train_model')).toEqual([]);
});

test('the pipeline waits for a two-hour training, without making the test wait', async () => {
  const train_model: typeof tasks.train_model = async (dataset, options) => {
    await sleep('2h');
    return tasks.train_model(dataset, options);
  };
  const run = await startWorkflow(pipeline, { tasks: { ...tasks, train_model } });
  await run.clock.advance('1h59m');
  expect(run.stateOf('spec.chain[3].group[0]')).toBe('Active');
  await run.clock.advance('2m');
  expect(run.state).toBe('Succeeded');
});
