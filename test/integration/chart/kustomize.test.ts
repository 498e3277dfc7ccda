// The configuration for kustomize, with the kustomization of the manual and the real `kubectl kustomize`.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { expect, onTestFinished, test } from 'vitest';
import { clientPrograms } from '../../../tools/cluster/binary.ts';
import { testedBinary } from '../../../tools/cluster/prebuilt.ts';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';

/** Objects that refer to each other. `args` must never change. */
function appWith({ prefix = '', secret = 'arpeggio', image = 'tasks' }) {
  const queue = `${prefix}cpu`;
  const secretRef = { name: secret };
  const step = { task: 'square', args: ['cpu'], queue, retry: { escalateTo: queue } };
  const container = { image, envFrom: [{ secretRef }], env: [{ name: 'A', valueFrom: { secretKeyRef: secretRef } }] };
  const run = {
    defaultQueue: queue,
    chain: [step, { group: [step] }, { map: { task: 'square', queue } }, { chord: { header: [step], body: step } }],
    finally: [{ template: { name: `${prefix}app` } }],
  };
  const specs = {
    TaskQueue: { connection: secret },
    WorkerPool: {
      ...container,
      queues: [queue, 'elsewhere'],
      workloadRef: { name: `${prefix}app` },
      sidecars: [container],
      initContainers: [container],
      volumes: [{ secret: { secretName: secret } }, { image: { reference: image } }],
    },
    Workflow: run,
    Deployment: {},
    WorkflowTemplate: { ...step, kwargs: { $parameter: 'options' } },
    CronWorkflow: { workflow: run },
  };
  return Object.entries(specs).map(([kind, spec]) => {
    const name = kind === 'TaskQueue' ? queue : `${prefix}app`;
    return { apiVersion: kind === 'Deployment' ? 'apps/v1' : 'arpeggio.dev/v1alpha1', kind, metadata: { name }, spec };
  });
}

test('kustomize applies images, a name prefix and generated Secrets to every Arpeggio resource kind', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-kustomize-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const page = readFileSync(join(REPOSITORY, 'docs/operate/production.md'), 'utf8');
  writeFileSync(join(folder, 'kustomization.yaml'), /(?<=```yaml\n)# kustomization[^`]+/.exec(page)![0]);
  writeFileSync(join(folder, 'connection.env'), 'broker=redis://redis\nresults=redis://redis\n');
  writeFileSync(
    join(folder, 'app.yaml'),
    appWith({})
      .map((each) => JSON.stringify(each))
      .join('\n---\n'),
  );
  cpSync(join(REPOSITORY, 'kustomize/arpeggio.yaml'), join(folder, 'arpeggio.yaml'));
  const { kubectl } = clientPrograms(await testedBinary('clients'), folder);
  const [secret, ...objects] = loadAll(await runCommand(kubectl, ['kustomize', folder])) as {
    metadata: { name: string };
  }[];
  // A hash of the data would rename the connection, and begun runs keep the old name.
  const name = 'staging-arpeggio';
  expect(secret).toMatchObject({ type: 'arpeggio.dev/connection', metadata: { name } });
  const expected = appWith({ prefix: 'staging-', secret: secret!.metadata.name, image: 'registry.example/tasks:2' });
  expect(objects).toEqual(expect.arrayContaining(expected));
});
