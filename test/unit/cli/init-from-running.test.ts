import { expect, test } from 'vitest';
import { connectionStep } from '#cli/kubectl/init/from/connection-command.ts';
import { withoutSidecarBeats } from '#cli/kubectl/init/from/convert-beat.ts';
import { findWorkers } from '#cli/kubectl/init/from/find-workers.ts';
import type { PoolDraft } from '#cli/kubectl/init/from/pool-draft.ts';
import { sourceObjectsOf } from '#cli/kubectl/init/from/workload.ts';
import { containerWith, found } from './running-pod.ts';

const celery = 'python -m celery -A shop';

test.each([
  ['redis://cache/1', true],
  ['redis://:hunter2@cache/1', false],
  ['redis://:$hunter2@cache/1', false],
  ['redis://me@shop:hunter2@cache/1', false],
  ['redis://hunter2@cache/1', false],
  ['redis://cache/1?password=$hunter2', false],
])("`kubectl arpeggio init --from` prints the running app's URL only without a password: %s", (url, isPrinted) => {
  const [worker] = found(['/start'], [`${celery} worker`]).workers;
  const draft = { worker, command: { app: 'shop' }, urls: { broker: url, results: url } } as PoolDraft;
  const text = connectionStep(draft, 'arpeggio', 'kubectl').commands.flat().join(' ');
  expect(text).toContain(isPrinted ? url : 'kubectl exec pod-1');
  expect(text).not.toContain('hunter2');
});

test('`kubectl arpeggio init --follow` asks for a decision if the script of another container starts a beat', () => {
  const containers = ['worker', 'beat'].map((name) => ({ name, image: 'shop:1', command: ['/start', `${name}.sh`] }));
  const spec = { template: { spec: { containers } } };
  const objects = sourceObjectsOf([{ kind: 'Deployment', metadata: { name: 'jobs' }, spec }]);
  const running = containers.map(({ name }) => ({ ...containerWith([[`${celery} ${name}`]]), name }));
  const all = findWorkers({ name: 'jobs', objects, selected: ['deployment/jobs'], running, notices: [] }, false);
  expect(withoutSidecarBeats(all, true)).toMatchObject({
    beats: [],
    notices: [{ text: expect.stringContaining('container beat would start a beat') as string, needsDecision: true }],
  });
});
