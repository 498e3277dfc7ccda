import { expect, test } from 'vitest';
import { parsePulledRun, serializePulledRun } from '#cli/local/pulled-run.ts';

test('a local rerun of a workflow downloaded with `kubectl arpeggio pull` reuses the downloaded step results, except those of errbacks and `finally` tasks', () => {
  const workflow = { kind: 'Workflow', spec: { task: 'train' } };
  const paths = ['spec.chain[0]', 'spec.chain[0].link[0]', 'spec.chain[1].linkError[0]', 'spec.finally[0]'];
  const results = paths.map((path, step) => ({ step, member: 0, path, task: 'a', result: step }));
  const opened = parsePulledRun({ name: 'nightly.run.json', text: serializePulledRun({ workflow, results }) });
  expect([...opened.results]).toEqual([
    ['0/0', '0'],
    ['1/0', '1'],
  ]);
});
