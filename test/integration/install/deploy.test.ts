import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { startApiCluster, type ApiCluster } from '../../../tools/cluster/api-level.ts';
import { controlPlaneBinary } from '../../../tools/cluster/binary.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { applyChart } from '../../../tools/deploy/deploy.ts';
import { preflight } from '../../../tools/deploy/preflight.ts';
import { parseDeployRequest } from '../../../tools/deploy/request.ts';
import { helm3Folder } from '../../support/kubernetes/helm-3.ts';
import { startRegistry, type Registry } from '../../support/release/image-registry.ts';
import { documentedInstalls } from './documented-installs.ts';
import { typed, version } from './users-shell.ts';

/** `npm run deploy` up to the chart, with Helm 3 and 4 and a real API server. The cluster suite runs all of it. */

let cluster: ApiCluster;
let open: Registry;
let locked: Registry;
let helm3: string;
/** Each call of Helm reads all CRDs. */
const patience = { timeout: 900_000 };
const inFolder = (name: string): string => join(cluster.folder, name);
const run = (command: string): Promise<string> => typed(command, { cwd: REPOSITORY, bin: inFolder('programs') });

beforeAll(async () => {
  helm3 = await helm3Folder();
  cluster = await startApiCluster();
  [open, locked] = await Promise.all([startRegistry(), startRegistry({ hasLogin: true })]);
  mkdirSync(inFolder('programs'));
  symlinkSync(cluster.kubectl, inFolder('programs/kubectl'));
  symlinkSync(await controlPlaneBinary(), inFolder('programs/helm'));
});
beforeEach(() => {
  vi.stubEnv('KUBECONFIG', cluster.kubeconfigPath);
  // No login and no engine of this machine's user.
  vi.stubEnv('DOCKER_CONFIG', cluster.folder);
  vi.stubEnv('DOCKER_HOST', `unix://${inFolder('no-engine.sock')}`);
  vi.stubEnv('REGISTRY_AUTH_FILE', inFolder('auth.json'));
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => Promise.all([open.stop(), locked.stop(), cluster.stop()]));

/** Installs or upgrades as the command does, with images that have this digit as their digest. */
function deployWith(helm: 3 | 4, digit: number, ...words: readonly string[]): Promise<void> {
  return deployAs(helm, digit, [`${open.host}/arpeggio`, ...words]);
}

async function deployAs(helm: 3 | 4, digit: number, words: readonly string[]): Promise<void> {
  vi.stubEnv('PATH', [helm === 3 ? helm3 : inFolder('programs'), process.env['PATH']].join(delimiter));
  const request = parseDeployRequest(words);
  const plan = await preflight(request, () => undefined);
  try {
    expect(plan.helm.version).toMatch(new RegExp(`^${helm}\\.`));
    await applyChart(request, plan, { operator: digestOf(digit), worker: digestOf(digit) });
  } finally {
    await plan.cluster.client.close();
  }
}

const digestOf = (digit: number): string => `sha256:${String(digit).repeat(64)}`;
const values = async (): Promise<unknown> =>
  JSON.parse(await run('helm get values arpeggio -n arpeggio-system -o json'));
const refusalOf = (command: string): Promise<string> => run(command).then(() => 'it went on', String);

/** A CRD as kubectl leaves that of an older release. */
async function applyOlderCrd(): Promise<void> {
  const text = readFileSync(join(REPOSITORY, 'crds/taskqueues.yaml'), 'utf8');
  writeFileSync(inFolder('older.yaml'), text.replace('- name: State', '- name: Older'));
  await run(`kubectl apply -f ${inFolder('older.yaml')}`);
  expect(await firstColumn()).toBe('Older');
}
const firstColumn = (): Promise<string> =>
  run(`kubectl get crd taskqueues.arpeggio.dev -o 'jsonpath={.spec.versions[0].additionalPrinterColumns[0].name}'`);

test('the deploy script lists all missing prerequisites at once, and changes nothing', async () => {
  await run('kubectl create serviceaccount viewer');
  await run('kubectl create clusterrole reader --verb=get,list --resource=namespaces,storageclasses');
  await run('kubectl create clusterrolebinding viewer --clusterrole=reader --serviceaccount=default:viewer');
  const kubeconfig = await cluster.asServiceAccount('default', 'viewer');
  const options = `--kubeconfig ${kubeconfig} --redis shop --set 'watchNamespaces={absent}' --plugin-folder ${kubeconfig}/bin`;
  const said = await run(`npm run -s deploy -- ${locked.host}/arpeggio ${options} 2>&1 || echo "exit code $?"`);
  for (const lack of [
    'Nothing was changed',
    'exit code 1',
    'there is no namespace absent',
    'get, create, patch customresourcedefinitions in the cluster',
    'no default StorageClass for the disk of the trial redis',
    `docker login ${locked.host}`,
    'name a folder with --plugin-folder',
  ])
    expect(said).toContain(lack);
  expect(await run('kubectl get crd,namespaces -o name')).not.toMatch(/arpeggio|shop/);
});

test('the deploy script reports a missing Helm, an unknown kubectl context and missing image repositories in one error', async ({
  onTestFinished,
}) => {
  // ECR makes no repository by itself.
  const ecr = createServer((_, answer) => answer.writeHead(404).end('{"errors":[{"code":"NAME_UNKNOWN"}]}'));
  await once(ecr.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => ecr[Symbol.asyncDispose]());
  vi.stubEnv('PATH', inFolder('nothing'));
  const request = parseDeployRequest([`127.0.0.1:${(ecr.address() as AddressInfo).port}/ours`, '--context', 'absent']);
  const said = await preflight(request, () => undefined).then(() => 'it went on', String);
  expect(said).toMatch(/- .*absent.*\n.*- the program helm is not on the PATH/);
  for (const name of ['operator', 'worker']) expect(said).toContain(`Create the repository ours/${name}`);
});

test('the deploy script refuses a misspelt Helm value, or a connection Secret that the user created, before it builds anything', async () => {
  await expect(deployWith(4, 1, '--set', 'replica=3')).rejects.toThrow(/Nothing was changed[\s\S]*replica/);
  await run('kubectl create secret generic arpeggio --type=arpeggio.dev/connection');
  await expect(deployWith(4, 1, '--redis=default', '--set=redis.persistence.enabled=false')).rejects.toThrow(
    'give --redis a namespace without a connection',
  );
});

test('the deploy script does not suggest an option that Helm 3.14 lacks', async () => {
  await expect(deployWith(3, 1, '--take-ownership')).rejects.toThrow(
    'for --take-ownership, install Helm 3.17 or newer',
  );
});

test('the deploy script asks for a registry, unless it can load suitable images directly into the nodes', async () => {
  await expect(deployAs(4, 1, [])).rejects.toThrow('a registry, because the nodes are not those of kind');
  vi.stubEnv('ARPEGGIO_LOAD_IMAGE', 'true {archive}');
  await expect(deployAs(4, 1, ['--set=image.pullPolicy=Always', '--architectures=amd64,arm64'])).rejects.toThrow(
    /pull policy Always[\s\S]*leave out --architectures/,
  );
});

test(
  'Helm 3 installs the chart over CRDs that kubectl created, and Helm 4 upgrades that release with its values',
  patience,
  async () => {
    await applyOlderCrd();
    await deployWith(3, 1, '--redis=shop', '--set=redis.persistence.enabled=false,logLevel=debug');
    expect(await firstColumn()).toBe('State');
    await deployWith(3, 2, '--set=workerImage=registry.example/ours:1');
    await applyOlderCrd();
    await deployWith(4, 3, '--redis=ml');
    expect(await firstColumn()).toBe('State');
    expect(await values()).toEqual({
      image: { registry: open.host, repository: 'arpeggio/operator', digest: digestOf(3) },
      workerImage: 'registry.example/ours:1',
      logLevel: 'debug',
      redis: { enabled: true, connectionNamespaces: ['shop', 'ml'], persistence: { enabled: false } },
    });
  },
);

test(
  "Helm 4 conflicts with a CRD that kubectl created, and both the deploy script and the manual's steps resolve the conflict",
  patience,
  async () => {
    const command = documentedInstalls(/--force-conflicts/)[0]?.command ?? 'false';
    await applyOlderCrd();
    expect(await refusalOf(command.replace(' --force-conflicts', ''))).toMatch(/conflict.*\.spec\.versions/s);
    await deployWith(4, 4, '--set=workerImage=');
    expect(await firstColumn()).toBe('State');
    expect(await values()).toMatchObject({
      logLevel: 'debug',
      workerImage: `${open.host}/arpeggio/worker@${digestOf(4)}`,
    });
    await applyOlderCrd();
    await run(command);
    expect(await firstColumn()).toBe('State');
  },
);

test(
  'the deploy script switches an installation from registry images to locally loaded images only with `--switch-to-local`',
  patience,
  async () => {
    vi.stubEnv('ARPEGGIO_LOAD_IMAGE', 'true {archive}');
    await expect(deployAs(4, 5, ['--architectures=amd64'])).rejects.toThrow(
      `a registry, because the installed operator has the image ${open.host}/arpeggio/operator`,
    );
    await deployAs(4, 5, ['--architectures=amd64', '--switch-to-local']);
    const operator = await run(
      'kubectl get deployment -n arpeggio-system -l app.kubernetes.io/component=operator -o yaml',
    );
    for (const name of ['operator', 'worker'])
      expect(operator).toContain(`localhost/arpeggio/${name}:${version}-555555555555\n`);
  },
);
