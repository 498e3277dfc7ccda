import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import type { KubeClient } from '#io/kube/client.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { architecturesOfNodes, OLDEST_KUBERNETES, versionProblems } from '../../../tools/deploy/cluster-checks.ts';
import { pluginFolderOf } from '../../../tools/deploy/plugin.ts';
import { podFailureOf } from '../../../tools/deploy/pod-failure.ts';
import { parseDeployRequest } from '../../../tools/deploy/request.ts';

const home = mkdtempSync(join(tmpdir(), 'arpeggio-home-'));
afterAll(() => rmSync(home, { recursive: true }));
afterEach(() => vi.unstubAllEnvs());

const silent = { writeErr: () => undefined };

test.each([
  ['--load-image shop', 'with a tag'],
  ['--load-image localhost:5000/shop', 'with a tag'],
  ['--load-image shop:latest', 'always pull the tag latest'],
  ['r.example --switch-to-local', 'leave out one of the two'],
  ['r.example --load-image shop:1', 'leave out the registry'],
  ['https://r.example/a', 'without https://'],
  ['r.example/a:1', 'without a tag'],
  ['arpeggio', 'Write a host and a path'],
  ['r.example --redis a,B', '"B" is no name'],
  ['r.example --redis --plugin', '"--plugin" is no name'],
  ['r.example --architectures amd64,s390x', 'Write amd64, arm64'],
  ['r.example --timeout soon', 'such as 90s'],
  ['r.example --set replicas=1,image.tag=1', "names the operator's image itself"],
])('`npm run deploy -- %s` is rejected with an explanation', (line, says) => {
  expect(() => parseDeployRequest(line.split(' ').filter(Boolean), silent)).toThrow(says);
});

test('`npm run deploy` stops if npm has consumed one of its options, such as `--context`', () => {
  vi.stubEnv('npm_config_context', 'staging');
  expect(() => parseDeployRequest(['r.example'], silent)).toThrow('npm has taken --context');
});

test('`npm run deploy` passes values to Helm in the order in which they were typed', () => {
  expect(
    parseDeployRequest('localhost:5000/ --set a=1 -f v.yaml --set a=2 --redis x --redis y,z'.split(' ')),
  ).toMatchObject({
    registry: 'localhost:5000',
    helmValues: ['--set=a=1', '--values=v.yaml', '--set=a=2'],
    redis: ['x', 'y', 'z'],
  });
});

test('`npm run deploy` accepts the same Kubernetes versions as the Helm chart', () => {
  const chart = readFileSync(join(REPOSITORY, 'charts/arpeggio/Chart.yaml'), 'utf8');
  expect(chart).toContain(`kubeVersion: ">=${OLDEST_KUBERNETES}.0-0"`);
  const versions = ['v1.9.0', 'v1.30.14-eks-1', 'v1.31.0-gke.1', 'v1.100.0'];
  expect(versions.map((version) => versionProblems(version).length)).toEqual([1, 1, 0, 0]);
});

function withNodes(platforms: readonly string[]): KubeClient {
  const items = platforms
    .map((platform) => platform.split('/'))
    .map(([operatingSystem, architecture]) => ({
      metadata: {},
      status: { nodeInfo: { operatingSystem, architecture } },
    }));
  return { call: () => Promise.resolve(JSON.stringify({ metadata: {}, items })) } as unknown as KubeClient;
}

test.each([
  { nodes: ['linux/arm64', 'windows/amd64'], built: ['arm64'] },
  { nodes: ['linux/arm64', 'linux/amd64', 'linux/s390x'], built: ['amd64', 'arm64'] },
  { nodes: [], built: ['amd64', 'arm64'] },
])(
  "`npm run deploy` builds images for the architectures of the cluster's nodes: $built for $nodes",
  async ({ nodes, built }) => {
    expect(await architecturesOfNodes(withNodes(nodes))).toEqual(built);
  },
);

test('`npm run deploy` names the nodes that cannot run the images', async () => {
  await expect(architecturesOfNodes(withNodes(['linux/s390x']))).rejects.toThrow('the nodes are linux/s390x');
});

test.each([
  { path: ['venv/bin', '.local/bin'], chosen: '.local/bin' },
  { path: ['node_modules/.bin', 'old', '.local/bin'], chosen: 'old' },
  { path: ['shims', 'tools', '.local/bin'], chosen: 'tools' },
])('with $path in PATH, `npm run deploy` installs the kubectl plugin into $chosen', ({ path, chosen }) => {
  for (const file of ['node_modules/.bin/kubectl-arpeggio', 'old/kubectl-arpeggio', 'shims/kubectl', 'tools/kubectl']) {
    mkdirSync(dirname(join(home, file)), { recursive: true });
    writeFileSync(join(home, file), '');
  }
  expect(pluginFolderOf(undefined, path.map((each) => join(home, each)).join(':'), home)).toBe(join(home, chosen));
});

test('if PATH has no suitable folder for the kubectl plugin, `npm run deploy` explains how to add one', () => {
  expect(() => pluginFolderOf(undefined, join(home, 'venv/bin'), home)).toThrow('export PATH=');
});

const ended = { terminated: { reason: 'OOMKilled', exitCode: 137 } };
const waits = (reason: string, message: string): object => ({ state: { waiting: { reason, message } } });

test.each([
  [waits('CreateContainerConfigError', 'secret "a" not found'), 'pod p cannot start: secret "a" not found'],
  [waits('CreateContainerConfigError', 'failed to sync secret cache: timed out'), undefined],
  [waits('ErrImagePull', 'pull QPS exceeded'), undefined],
  [{ state: ended, restartCount: 1 }, undefined],
  [{ state: { running: {} }, lastState: ended, restartCount: 5 }, undefined],
  [{ state: ended, restartCount: 2 }, 'pod p ends again and again (OOMKilled, exit code 137)'],
])(
  '`npm run deploy` stops waiting for a pod only if its container has failed for good (%j: %s)',
  (container, sentence) => {
    const containerStatuses = [{ name: 'c', image: 'i', restartCount: 0, ...container }];
    expect(podFailureOf({ metadata: { name: 'p' }, status: { containerStatuses } })?.sentence).toBe(sentence);
  },
);
