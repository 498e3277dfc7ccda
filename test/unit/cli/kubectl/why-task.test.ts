import { expect, test } from 'vitest';
import { showWhy } from '#cli/kubectl/runs/why-command.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { listOf, performed } from './fake-call.ts';

const attempt = { metadata: {}, task: 'parse', pod: 'py-1' };
const objects: Readonly<Record<string, object>> = {
  'taskattempts/crashed': { ...attempt, taskId: 'crashed', state: 'Failed', error: 'signal 11' },
  'taskattempts/unknown': { ...attempt, taskId: 'unknown', state: 'Failed', error: "NotRegistered('parse')" },
  'taskattempts/busy': { ...attempt, taskId: 'busy', state: 'Running' },
  'taskresults/body': { metadata: {}, state: 'FAILURE', error: 'ChordError: a member failed' },
};

function answer({ path }: KubeRequest): object | undefined {
  const [, named = ''] = path.split('/namespaces/ml/');
  if (!named.includes('/')) return listOf([]);
  if (named === 'taskattempts/hidden') throw new KubeError('Forbidden', 'you may not');
  return objects[named];
}

test.each([
  ['task/crashed', 'parse crashed failed in pod py-1: signal 11\nTry: kubectl arpeggio tasks show crashed -n ml'],
  ['crashed', 'parse crashed failed in pod py-1: signal 11'],
  [
    'task/unknown',
    "the task is not registered in the worker that received it; is the module of parse in the pool's image?",
  ],
  ['task/busy', 'parse busy is running in pod py-1'],
  ['task/body', 'the stored result of task body is FAILURE: ChordError: a member failed'],
])('`kubectl arpeggio why %s` says where the task is running or why it failed', async (word, says) => {
  expect((await performed(showWhy, { words: [word], answer })).out).toContain(says);
});

test.each([
  ['task/stray', 'it may be in a queue that has no TaskQueue'],
  ['task/hidden', 'its attempts cannot be read'],
])('`kubectl arpeggio why %s` says what it could not inspect when it cannot find the task', async (word, says) => {
  const { code, err } = await performed(showWhy, { words: [word], answer });
  expect(err).toContain(says);
  expect(code).toBe(2);
});
