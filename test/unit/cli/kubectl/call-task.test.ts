import { expect, test } from 'vitest';
import { callTask } from '#cli/kubectl/runs/call-task.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { listOf, performed } from './fake-call.ts';

test.each([
  [[], {}, 'specify one task'],
  [['add', '2', '3'], {}, "--args '[2, 3]'"],
  [['add'], { args: '2' }, '--args 2 is not a list in JSON'],
  [['add'], { args: "['a']" }, "--args ['a'] is not a list in JSON"],
  [['add'], { kwargs: '[1]' }, '--kwargs [1] is not an object in JSON'],
  [['add'], { args: String.raw`["a\udc80"]` }, String.raw`--args contains the lone surrogate \udc80`],
])(
  '`kubectl arpeggio call` rejects invalid input, and creates no Workflow: arguments %j, options %j',
  async (words, options, says) => {
    const asked: unknown[] = [];
    const { code, err } = await performed(callTask, { words, options, answer: (request) => void asked.push(request) });
    expect([code, asked]).toEqual([2, []]);
    expect(err).toContain(says);
  },
);

test('`kubectl arpeggio call` in a namespace without TaskQueues fails instead of creating a Workflow that would wait for ever', async () => {
  const methods: string[] = [];
  const answer = ({ method }: KubeRequest): object => {
    methods.push(method);
    return listOf([]);
  };
  const { code, err } = await performed(callTask, { words: ['add'], answer });
  expect([code, methods]).toEqual([2, ['GET']]);
  expect(err).toMatch(/^namespace ml has no TaskQueue; .* with -n/);
});

test('`kubectl arpeggio call` proceeds for a user who may not list TaskQueues, and suggests `-n` if the namespace is missing', async () => {
  const answer = ({ method }: KubeRequest): never => {
    throw method === 'GET' ? new KubeError('Forbidden', 'no') : new KubeError('NotFound', 'namespaces "ml" not found');
  };
  const { err } = await performed(callTask, { words: ['add'], answer });
  expect(err).toBe('namespaces "ml" not found; select another namespace with -n');
});
