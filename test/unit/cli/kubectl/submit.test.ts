import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Invocation } from '#cli/kubectl/invocation.ts';
import { submitRun } from '#cli/kubectl/runs/submit.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { performed } from './fake-call.ts';

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-submit-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, 'nightly.yaml');
writeFileSync(
  file,
  `apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: gpu }
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: nightly }
spec: { task: train, queue: gpu }
`,
);

test("`kubectl arpeggio submit` creates only the file's Workflow, with strict field validation, and mentions the objects that it skipped", async () => {
  const sent: KubeRequest[] = [];
  const said: string[] = [];
  const call = {
    cluster: {
      namespace: 'ml',
      client: {
        call: async (request: KubeRequest) => {
          sent.push(request);
          return Promise.resolve(request.body ?? '');
        },
      },
    },
    terminal: { out: () => undefined, err: (text: string) => said.push(text) },
    words: [file],
    options: {},
    signal: new AbortController().signal,
  };
  expect(await submitRun(call as unknown as Invocation)).toBe(0);
  expect(sent).toMatchObject([
    {
      method: 'POST',
      path: '/apis/arpeggio.dev/v1alpha1/namespaces/ml/workflows',
      query: { fieldValidation: 'Strict' },
    },
  ]);
  expect(said[0]).toBe(`only the Workflow is submitted; kubectl apply -f ${file} also creates 1 other object\n`);
});

test.each([
  [{ output: 'jsonpath={.metadata.name}' }, '-o is jsonpath'],
  [{ filename: file }, 'specify one file'],
])('`kubectl arpeggio submit` with an invalid command line creates no Workflow (case %#)', async (options, says) => {
  let requests = 0;
  const answer = (): object => {
    requests += 1;
    return { metadata: { name: 'nightly' } };
  };
  const { code, err } = await performed(submitRun, { words: [file], options, answer });
  expect([code, requests]).toEqual([2, 0]);
  expect(err).toContain(says);
});

test('`kubectl arpeggio submit` warns of a mistaken reference and a misread scalar, but not of a number that it marks', async () => {
  const mistaken = join(folder, 'mistaken.yaml');
  const head = 'apiVersion: arpeggio.dev/v1alpha1\nkind: Workflow\nmetadata: { name: nightly }\n';
  writeFileSync(mistaken, `${head}spec: { task: train, args: ['{{steps.day.outputs.result}}', no, 1.0] }`);
  const answer = (): object => ({ metadata: { name: 'nightly' } });
  const { code, err } = await performed(submitRun, { words: [mistaken], answer });
  expect(code).toBe(0);
  expect(err.match(/warning: .*/g)).toEqual([
    expect.stringContaining('write {$result: day} as a whole value'),
    expect.stringContaining('no as false'),
  ]);
});
