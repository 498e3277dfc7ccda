import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApiCluster, type ApiCluster } from '../../../tools/cluster/api-level.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { installArpeggio } from '../../../tools/demo/install.ts';
import { kubectlFor } from '../../../tools/demo/kubectl.ts';
import { documentedInstalls, ways } from './documented-installs.ts';
import { typed, version } from './users-shell.ts';

/** The manual's commands for the CRDs and the chart, as they are written, on a real API server with simulated nodes. */

let cluster: ApiCluster;
const bin = (): string => join(cluster.folder, 'programs');
const run = (command: string): Promise<string> =>
  typed(command, { cwd: REPOSITORY, bin: bin(), env: { KUBECONFIG: cluster.kubeconfigPath } });

async function release(): Promise<{ readonly revision: string }> {
  const [found] = JSON.parse(await run('helm list -A -o json')) as [{ readonly revision: string }];
  expect(found).toMatchObject({ status: 'deployed', chart: `arpeggio-${version}` });
  await run('kubectl rollout status -n arpeggio-system deployment/arpeggio-operator --timeout=150s');
  return found;
}

beforeAll(async () => {
  cluster = await startApiCluster();
  mkdirSync(bin());
  for (const name of ['kubectl', 'helm'] as const) symlinkSync(cluster[name], join(bin(), name));
  // The pages take these for namespaces that the reader has.
  await run('kubectl create namespace ml && kubectl create namespace images');
});
afterAll(() => cluster.stop());

// Helm takes these CRDs over in the next test, as the manual promises. No other test checks that.
test.each(documentedInstalls(ways.crds))(
  'the command documented in $page installs the CRDs: $command',
  async ({ command }) => {
    await run(command);
    await run('kubectl wait --for=condition=Established crd --all');
    expect(await run('kubectl get crd -o name')).toContain('workflows.arpeggio.dev');
  },
);

test.each(documentedInstalls(ways.helmInstall))(
  'the command documented in $page installs the chart: $command',
  async ({ command }) => {
    await run('helm uninstall arpeggio -n arpeggio-system --ignore-not-found');
    await run(command);
    expect(await release()).toMatchObject({ revision: '1' });
  },
);

test.each(documentedInstalls(ways.helmUpgrade))(
  'the command documented in $page upgrades the chart: $command',
  async ({ command }) => {
    const { revision } = await release();
    await run(command);
    expect(await release()).toMatchObject({ revision: String(Number(revision) + 1) });
  },
);

test('`npm run demo` installs the chart with its Redis, and a connection Secret in a new namespace', async () => {
  await run('helm uninstall arpeggio -n arpeggio-system --ignore-not-found');
  const kubectl = kubectlFor(cluster);
  // Simulated nodes have no disks, and Helm waits until Redis has one.
  const spec = { capacity: { storage: '1Ti' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/unused' } };
  const disk = { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'redis' }, spec };
  await kubectl.run(['apply', '-f', '-'], JSON.stringify(disk));
  await installArpeggio(cluster, kubectl, {
    namespaces: ['examples'],
    operator: { name: '', archive: '/a/build-7.tar' },
  });
  expect(await run('kubectl get secret arpeggio -n examples -o jsonpath={.type}')).toBe('arpeggio.dev/connection');
  expect(await run('kubectl get deployment arpeggio-operator -n arpeggio-system -o yaml')).toContain('build-7.tar');
});
