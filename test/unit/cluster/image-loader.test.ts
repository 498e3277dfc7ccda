// The tools of local clusters need node images that tests cannot download, so scripts record the commands that they get.
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { detectImageLoader, type Node } from '../../../tools/cluster/image-loader.ts';

let bin: string;
let archive: string;

beforeEach(() => {
  bin = mkdtempSync(join(tmpdir(), 'arpeggio-loader-'));
  archive = join(bin, 'an image.tar');
  writeFileSync(archive, 'layers\n');
  symlinkSync('/bin/sh', join(bin, 'sh'));
  vi.stubEnv('PATH', bin);
  vi.stubEnv('KIND_EXPERIMENTAL_PROVIDER', '');
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(bin, { recursive: true });
});

function install(program: string, body: string): void {
  const record = `read -r input; echo $KIND_EXPERIMENTAL_PROVIDER ${program} "$@" $input >> ${bin}/calls`;
  writeFileSync(join(bin, program), `#!/bin/sh\n${record}\n${body}\n`, { mode: 0o755 });
}
const calls = (): string[] => readFileSync(join(bin, 'calls'), 'utf8').replaceAll(archive, 'A').trim().split('\n');
const node = (name: string, providerID = '', labels = {}): Node => ({
  metadata: { name, labels },
  spec: { providerID },
});

const kind = [node('dev-control-plane', 'kind://docker/dev/dev-control-plane')];
const desktop = ['desktop-control-plane', 'desktop-worker'].map((name) => node(name, `kind://docker/desktop/${name}`));
const desktopCheck = 'docker info --format {{.OperatingSystem}}';
const importInto = (name: string): string =>
  `docker exec --interactive ${name} ctr --namespace=k8s.io images import --all-platforms - layers`;

test.each([
  { name: 'kind', nodes: kind, commands: ['kind get clusters', 'kind load image-archive A --name dev'] },
  {
    name: 'kind in Podman',
    nodes: [node('dev-control-plane', 'kind://podman/dev/dev-control-plane')],
    commands: ['podman kind get clusters', 'podman kind load image-archive A --name dev'],
  },
  {
    name: 'k3d',
    nodes: ['k3d-my-dev-agent-0', 'k3d-my-dev-server-0'].map((name) => node(name, `k3s://${name}`)),
    commands: ['k3d cluster list my-dev', 'k3d image import A --cluster my-dev'],
  },
  {
    name: 'minikube',
    nodes: [node('dev', '', { 'minikube.k8s.io/name': 'dev' }), node('dev-m02')],
    commands: [
      'minikube image ls --profile dev',
      'minikube image load A --profile dev --alsologtostderr',
      'minikube image ls --profile dev',
    ],
  },
  {
    name: 'Docker Desktop with kubeadm',
    nodes: [node('docker-desktop')],
    commands: [desktopCheck, 'docker load --input A'],
  },
  {
    name: 'Docker Desktop with kind',
    nodes: desktop,
    commands: [
      desktopCheck,
      'docker load --input A',
      importInto('desktop-control-plane'),
      importInto('desktop-worker'),
    ],
  },
])(
  'the image loader detects a local cluster from its nodes, whatever the kubectl context is called: $name',
  async ({ nodes, commands }) => {
    for (const program of ['kind', 'k3d', 'minikube', 'docker'])
      install(program, 'echo dev; echo Docker Desktop; echo docker.io/library/shop:1');
    const loader = detectImageLoader(nodes, 'renamed');
    await loader?.check();
    await loader?.load({ name: 'shop:1', archive });
    expect(calls()).toEqual(commands);
  },
);

test('the image loader does not mistake a kind cluster named "desktop" for Docker Desktop\'s cluster', () => {
  expect(detectImageLoader(desktop, 'kind-desktop')?.target).toBe('the kind cluster desktop');
});

test.each([
  { nodes: [] },
  { nodes: [node('ip-10-0-0-1', 'aws:///eu-west-1a/i-1')] },
  { nodes: [node('edge-server-0', 'k3s://edge-server-0')] },
])(
  "no image loader is chosen for a non-local cluster, even if its kubectl context has a local cluster's name: $nodes",
  ({ nodes }) => {
    expect(detectImageLoader(nodes, 'kind-kind')).toBeUndefined();
  },
);

test('the image loader reports a tool such as kind or docker that is missing or does not see the cluster', async () => {
  await expect(detectImageLoader(kind, '')?.check()).rejects.toThrow('the program kind is not on the PATH');
  install('kind', 'echo development');
  await expect(detectImageLoader(kind, '')?.check()).rejects.toThrow('does not list dev');
  install('docker', 'echo Ubuntu 24.04');
  await expect(detectImageLoader(desktop, '')?.check()).rejects.toThrow('docker context use desktop-linux');
});

const k3d = [node('k3d-dev-server-0', 'k3s://k3d-dev-server-0')];
const minikube = [node('dev', '', { 'minikube.k8s.io/name': 'dev' })];
const load = (nodes: readonly Node[], name = 'shop:1') => detectImageLoader(nodes, '')?.load({ name, archive });

test.each(['failed to import images in node k3d-dev-server-0', 'failed to copy image tar A to tools node'])(
  'loading an image fails if k3d exits with 0 but logs an error: %s',
  async (line) => {
    install('k3d', `echo "ERRO[0001] ${line}" >&2; echo Successfully imported`);
    await expect(load(k3d)).rejects.toThrow(line);
  },
);

test('loading an image succeeds if k3d only fails to clean up', async () => {
  install('k3d', 'echo "ERRO[0001] failed to delete tools node" >&2');
  await expect(load(k3d)).resolves.toBeUndefined();
});

test('loading an image fails if minikube exits with 0 but does not list the image', async () => {
  install('minikube', 'echo docker.io/library/workshop:1; echo docker.io/library/shop:10');
  await expect(load(minikube)).rejects.toThrow('minikube does not list shop:1');
  await expect(load(minikube, '')).resolves.toBeUndefined();
});

test('loading an image fails if minikube lists the image but logs that a node failed', async () => {
  // Older releases log this line after every load, with an empty list.
  const logging = (failed: string): string => `echo docker.io/library/shop:1; echo "failed pushing to: ${failed}" >&2`;
  install('minikube', logging(''));
  await expect(load(minikube)).resolves.toBeUndefined();
  install('minikube', logging('dev-m02'));
  await expect(load(minikube)).rejects.toThrow('failed pushing to: dev-m02');
});
