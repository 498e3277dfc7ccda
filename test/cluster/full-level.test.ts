import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { once } from 'node:events';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kubectl, missingComponents, openFullCluster, type Cluster } from '../../tools/cluster/cluster.ts';
import { existingCluster } from '../../tools/cluster/existing.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { until } from '../../tools/cluster/kube-api.ts';
import { mountsBelow } from '../../tools/cluster/mounts.ts';
import { probeImage } from '../../tools/cluster/probe-image.ts';
import { identityOf, clusterProcesses } from '../../tools/cluster/processes.ts';
import { slotOf, type ClusterSlot } from '../../tools/cluster/slot.ts';
import { readState, writeState } from '../../tools/cluster/state.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';

/** Its own cluster beside any other of this machine, for it is killed and taken down here. */
const folder = mkdtempSync('/tmp/arpeggio-full-');

let cluster: Cluster;

const run = (...args: string[]): string => kubectl(cluster, args);
const apply = (...objects: object[]): string =>
  kubectl(cluster, ['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
const slotNow = (): ClusterSlot => slotOf(readState(folder)?.slot ?? -1);

async function open(): Promise<void> {
  cluster = await openFullCluster(folder);
  await cluster.loadImage(await probeImage());
}

/** A container that the strictest pod security lets in, running this program. */
function container(program: string, more: object = {}): object {
  return {
    name: 'main',
    image: 'arpeggio.dev/probe:1',
    args: ['-e', program],
    imagePullPolicy: 'IfNotPresent',
    securityContext: {
      runAsNonRoot: true,
      readOnlyRootFilesystem: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    },
    ...more,
  };
}
const pod = (name: string, spec: object): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { restartPolicy: 'Never', ...spec },
});
const phaseOf = (name: string): string => run('get', 'pod', name, '-o', 'jsonpath={.status.phase}');
const on = (node: string): object => ({ nodeSelector: { 'kubernetes.io/hostname': node } });

const SERVER = `
  const served = new Set();
  require('http').createServer((q, r) => { console.log(q.url); r.end('do re mi'); }).listen(8080, () => console.log('listening'));
  process.on('SIGTERM', () => process.exit(0));`;

describe('a test cluster of two real nodes', () => {
  beforeAll(open);
  afterAll(async () => {
    await stopFullLevel(folder);
  });

  test('has two Ready nodes, one of them with GPUs and a product label', () => {
    type Node = { metadata: { labels: Record<string, string> }; status: { allocatable: Record<string, string> } };
    run('wait', 'node', '--all', '--for=condition=Ready', '--timeout=240s');
    const { items } = JSON.parse(run('get', 'nodes', '-o', 'json')) as { items: Node[] };
    const seen = items.map(({ metadata, status }) => [
      metadata.labels['kubernetes.io/hostname'],
      status.allocatable['nvidia.com/gpu'],
      metadata.labels['nvidia.com/gpu.product'],
    ]);
    expect(seen).toEqual([
      ['cpu', undefined, undefined],
      ['gpu', '2', 'NVIDIA-A100-SXM4-40GB'],
    ]);
  });

  test('runs a pod on the node that has the requested resource, and shows its log', async () => {
    const resources = { limits: { 'nvidia.com/gpu': '1' } };
    apply(pod('trainer', { containers: [container("console.log('trained by', process.getuid())", { resources })] }));
    await until('it succeeds', 240_000, () => Promise.resolve(phaseOf('trainer') === 'Succeeded'));
    expect(run('get', 'pod', 'trainer', '-o', 'jsonpath={.spec.nodeName}')).toBe('gpu');
    expect(run('logs', 'trainer')).toBe('trained by 65532\n');
  });

  test('runs probes, routes a Service by name between nodes, and runs commands in a pod', async () => {
    const readinessProbe = { httpGet: { path: '/ready', port: 8080 }, periodSeconds: 1 };
    apply(pod('server', { ...on('cpu'), containers: [container(SERVER, { readinessProbe })] }), {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'music' },
      spec: { selector: { app: 'server' }, ports: [{ port: 80, targetPort: 8080 }] },
    });
    run('wait', 'pod/server', '--for=condition=Ready', '--timeout=240s');
    const ask = `fetch('http://music.default.svc/asked').then((r) => r.text()).then(console.log, (e) => { console.log(e.cause); process.exit(1); })`;
    apply(pod('client', { ...on('gpu'), restartPolicy: 'OnFailure', containers: [container(ask)] }));
    await until('it is answered', 240_000, () => Promise.resolve(phaseOf('client') === 'Succeeded'));
    expect(run('logs', 'client')).toBe('do re mi\n');
    expect(run('logs', 'server')).toContain('/ready');
    expect(run('exec', 'server', '--', process.execPath, '-p', '6 * 7')).toBe('42\n');
    const address = run('get', 'service', 'music', '-o', 'jsonpath={.spec.clusterIP}');
    expect(await (await fetch(`http://${address}/from-the-machine`)).text()).toBe('do re mi');
  });

  test('lets a pod reach the API server by its DNS name', async () => {
    const ask = `
      const account = '/var/run/secrets/kubernetes.io/serviceaccount/';
      const ca = require('fs').readFileSync(account + 'ca.crt');
      require('https').get('https://kubernetes.default.svc/readyz', { ca }, (r) => {
        console.log(r.statusCode);
        process.exitCode = r.statusCode === 200 ? 0 : 1;
        r.resume();
      });`;
    apply(pod('asker', { restartPolicy: 'OnFailure', containers: [container(ask)] }));
    await until('it has asked', 240_000, () => Promise.resolve(phaseOf('asker') === 'Succeeded'));
    expect(run('logs', 'asker')).toBe('200\n');
  });

  test('sends SIGTERM to a deleted pod and waits for it to exit', async () => {
    const program = `
      setInterval(() => {}, 1000);
      process.on('SIGTERM', () => fetch('http://music.default.svc/goodbye').then(() => process.exit(0)));
      console.log('here');`;
    apply(pod('leaver', { ...on('gpu'), terminationGracePeriodSeconds: 600, containers: [container(program)] }));
    await until('it is there', 240_000, () =>
      Promise.resolve(phaseOf('leaver') === 'Running' && run('logs', 'leaver') === 'here\n'),
    );
    // It would be killed after its ten minutes, and say nothing.
    run('delete', 'pod', 'leaver', '--timeout=240s');
    expect(run('logs', 'server')).toContain('/goodbye');
  });

  test('gives a StatefulSet a disk that any user may write and that outlives the pod', async () => {
    const write = `
      const fs = require('fs');
      fs.appendFileSync('/data/lives', 'x');
      console.log(fs.readFileSync('/data/lives', 'utf8'));
      setInterval(() => {}, 1000);
      process.on('SIGTERM', () => process.exit(0));`;
    apply({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'keeper' },
      spec: {
        selector: { matchLabels: { app: 'keeper' } },
        serviceName: 'keeper',
        template: {
          metadata: { labels: { app: 'keeper' } },
          spec: { containers: [container(write, { volumeMounts: [{ name: 'data', mountPath: '/data' }] })] },
        },
        volumeClaimTemplates: [
          {
            metadata: { name: 'data' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
          },
        ],
      },
    });
    const lives = (count: number) => () => Promise.resolve(run('logs', 'keeper-0') === `${'x'.repeat(count)}\n`);
    await until('it has written', 240_000, lives(1));
    run('delete', 'pod', 'keeper-0');
    await until('it has written again', 240_000, lives(2));
    run('delete', 'statefulset', 'keeper');
  });

  test('evicts a pod from a drained node, and starts its replacement on the other node', async () => {
    const spec = { containers: [container(SERVER)], affinity: { nodeAffinity: preferring('cpu') } };
    apply({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'mover' },
      spec: { selector: { matchLabels: { app: 'mover' } }, template: { metadata: { labels: { app: 'mover' } }, spec } },
    });
    run('rollout', 'status', 'deployment/mover', '--timeout=240s');
    const where = (): string => run('get', 'pods', '-l', 'app=mover', '-o', 'jsonpath={.items[*].spec.nodeName}');
    expect(where()).toBe('cpu');
    run('drain', 'cpu', '--pod-selector=app=mover', '--timeout=240s');
    await until('it moved', 240_000, () => Promise.resolve(where() === 'gpu'));
    run('uncordon', 'cpu');
    run('delete', 'deployment', 'mover');
  });

  test('can be used as an existing cluster through its kubeconfig', async () => {
    const before = { ...process.env };
    const note = join(folder, 'handed-over');
    process.env['KUBECONFIG'] = cluster.kubeconfigPath;
    process.env['ARPEGGIO_LOAD_IMAGE'] = `printf '%s %s' {image} {archive} > ${note}`;
    try {
      const existing = await existingCluster();
      expect(kubectl(existing, ['get', 'nodes', '-o', 'name'])).toBe('node/cpu\nnode/gpu\n');
      await existing.loadImage({ name: 'example.org/it:1', archive: "/tmp/it's here.tar" });
      expect(readFileSync(note, 'utf8')).toBe("example.org/it:1 /tmp/it's here.tar");
    } finally {
      process.env = before;
    }
  });

  test('is not changed by running the `up` command a second time', async () => {
    // Containers' helpers come and go at any time, and begin as copies of their parents: of each name the first counts.
    const parts = (): Map<string, string> => {
      const found = clusterProcesses(folder).filter(({ name }) =>
        /^(etcd|kube|coredns|containerd-(cpu|gpu)$)/.test(name),
      );
      const living = found.map(({ name, pid }) => ({ name, identity: identityOf(pid) ?? '' }));
      const begun = (identity: string): number => Number(identity.split(' ')[1] ?? Infinity);
      const byAge = living.toSorted((one, other) => begun(other.identity) - begun(one.identity));
      return new Map(byAge.map(({ name, identity }) => [name, identity]));
    };
    const before = parts();
    expect(before.size).toBeGreaterThan(8);
    const uid = run('get', 'namespace', 'kube-system', '-o', 'jsonpath={.metadata.uid}');
    await open();
    expect(parts()).toEqual(before);
    expect(run('get', 'namespace', 'kube-system', '-o', 'jsonpath={.metadata.uid}')).toBe(uid);
  });

  test('keeps running when the leftovers of an earlier test cluster with the same network addresses are cleaned up', async () => {
    const forgotten = mkdtempSync('/tmp/arpeggio-full-');
    writeState(forgotten, { level: 'full', slot: slotNow().number });
    await stopFullLevel(forgotten);
    expect(existsSync(forgotten)).toBe(false);
    expect(missingComponents(folder, 'full')).toEqual([]);
    expect(phaseOf('server')).toBe('Running');
  });

  test('starts again after all its processes were killed', async () => {
    const killed = clusterProcesses(folder);
    expect(killed.some(({ name }) => name.endsWith('-shim'))).toBe(true);
    for (const { pid } of killed) kill(pid);
    await open();
    run('wait', 'node', '--all', '--for=condition=Ready', '--timeout=240s');
    apply(pod('again', { containers: [container("console.log('again')")] }));
    await until('a pod runs', 240_000, () => Promise.resolve(phaseOf('again') === 'Succeeded'));
  });

  test('starts after an `up` command that was killed halfway, even if a kubelet exits during the start', async () => {
    await stopFullLevel(folder);
    const half = spawn(process.execPath, [join(REPOSITORY, 'tools/cluster/main.ts'), 'up'], {
      env: { ...process.env, ARPEGGIO_CLUSTER_DIR: folder },
      stdio: 'ignore',
    });
    await until('it has begun', 240_000, () =>
      Promise.resolve(clusterProcesses(folder).some(({ name }) => name === 'containerd-gpu')),
    );
    const gone = once(half, 'exit');
    half.kill('SIGKILL');
    await gone;
    const before = new Set(clusterProcesses(folder).map(({ pid }) => pid));
    const killKubelet = (): Promise<boolean> => {
      const kubelet = clusterProcesses(folder).find(({ name, pid }) => name === 'kubelet-gpu' && !before.has(pid));
      if (kubelet !== undefined) kill(kubelet.pid);
      return Promise.resolve(kubelet !== undefined);
    };
    await Promise.all([open(), until('a kubelet starts', 240_000, killKubelet)]);
    expect(missingComponents(folder, 'full')).toEqual([]);
    run('wait', 'node', '--all', '--for=condition=Ready', '--timeout=240s');
  });

  test('leaves no process, mount or firewall rule behind when it is taken down, only a route that rejects traffic to its addresses', async () => {
    const slot = slotNow();
    apply(pod('stubborn', { containers: [container("process.on('SIGTERM', () => {}); setInterval(() => {}, 1000)")] }));
    await until('it runs', 240_000, () => Promise.resolve(phaseOf('stubborn') === 'Running'));
    await stopFullLevel(folder);
    expect(clusterProcesses(folder)).toEqual([]);
    expect(mountsBelow(folder)).toEqual([]);
    expect(mountsBelow(slot.runFolder)).toEqual([]);
    expect(existsSync(folder)).toBe(false);
    expect(existsSync(slot.runFolder)).toBe(false);
    expect(execFileSync('ip', ['netns'], { encoding: 'utf8' })).not.toMatch(new RegExp(`^${slot.network}\\b`, 'm'));
    expect(execFileSync('ip', ['link'], { encoding: 'utf8' })).not.toContain(` ${slot.cable}@`);
    const routes = execFileSync('ip', ['route', 'show', 'root', slot.range], { encoding: 'utf8' });
    expect(routes.trim()).toBe(`unreachable ${slot.range} metric 4294967295`);
    const rules = ['filter', 'nat']
      .map((table) => execFileSync('iptables', ['-w', '-t', table, '-S'], { encoding: 'utf8' }))
      .join('');
    expect(rules).not.toContain(slot.chain);
    expect(rules).not.toContain('KUBE-');
    const hierarchies = ['', ...readdirSync('/sys/fs/cgroup')].map((name) => join('/sys/fs/cgroup', name, slot.cgroup));
    expect(hierarchies.filter((path) => existsSync(path))).toEqual([]);
    await stopFullLevel(folder); // Once more is harmless.
  });
});

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // A helper of a part, which has ended meanwhile.
  }
}

function preferring(node: string): object {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
  return { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference: { matchExpressions } }] };
}
