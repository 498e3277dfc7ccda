import { expect, test } from 'vitest';
import { runWorkflow } from 'arpeggio/testing';
import * as tasks from './tasks.ts';

const pipeline = new URL('workflow.yaml', import.meta.url);

test('an approved model is released once its loss is low enough', async () => {
  const run = await runWorkflow(pipeline, { tasks, signals: { 'sign-off': true } });
  expect(run).toMatchObject({ state: 'Succeeded', result: { released: 'acme', epochs: 6 } });
});

test('a rejected model is not released', async () => {
  const run = await runWorkflow(pipeline, { tasks, signals: { 'sign-off': false } });
  expect([run.state, run.callsOf('release_model')]).toEqual(['Succeeded', []]);
});

test('a model is not released if nobody approves it within two days', async () => {
  const run = await runWorkflow(pipeline, { tasks });
  expect(run.failures.map(({ type }) => type)).toEqual(['WaitLimitExceeded']);
  expect(run.callsOf('release_model')).toEqual([]);
});

test('a preparation that keeps failing is tried three times, and cleans up each time', async () => {
  const start_model = (): never => {
    throw new RangeError('the samples are incomplete');
  };
  const run = await runWorkflow(pipeline, { tasks: { ...tasks, start_model } });
  expect(run.state).toBe('Failed');
  expect(['fetch_samples', 'close_source', 'train_epoch'].map((task) => run.callsOf(task).length)).toEqual([3, 3, 0]);
});
