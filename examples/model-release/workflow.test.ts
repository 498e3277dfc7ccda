import { expect, test } from 'vitest';
import { runWorkflow } from 'arpeggio/testing';
import * as tasks from './tasks.ts';

const pipeline = new URL('workflow.yaml', import.meta.url);

test('the model-release example releases an approved model once its training loss is low enough', async () => {
  const run = await runWorkflow(pipeline, { tasks, signals: { 'sign-off': true } });
  expect(run).toMatchObject({ state: 'Succeeded', result: { released: 'acme', epochs: 6 } });
});

test('the model-release example does not release a model that the reviewer rejects', async () => {
  const run = await runWorkflow(pipeline, { tasks, signals: { 'sign-off': false } });
  expect([run.state, run.callsOf('release_model')]).toEqual(['Succeeded', []]);
});

test('the model-release example does not release a model that nobody approves within two days', async () => {
  const run = await runWorkflow(pipeline, { tasks });
  expect(run.failures.map(({ type }) => type)).toEqual(['WaitLimitExceeded']);
  expect(run.callsOf('release_model')).toEqual([]);
});

test('the model-release example tries a failing preparation step three times, and cleans up after each try', async () => {
  const start_model = (): never => {
    throw new RangeError('the samples are incomplete');
  };
  const run = await runWorkflow(pipeline, { tasks: { ...tasks, start_model } });
  expect(run.state).toBe('Failed');
  expect(['fetch_samples', 'close_source', 'train_epoch'].map((task) => run.callsOf(task).length)).toEqual([3, 3, 0]);
});
