// Configures and starts the containerd of each node of the local cluster, and imports images into it.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { findProgram, runCommand, tryCommand } from './command.ts';
import { until } from './kube-api.ts';
import { logTailOf, type ProcessLauncher } from './processes.ts';
import type { NodeName, ClusterSlot } from './slot.ts';

/** The image of the container that holds a pod's namespaces. We build it ourselves, so that nodes need not pull it. */
export const PAUSE_IMAGE = 'arpeggio.dev/pause:1';

const CNI_FOLDERS = ['/usr/lib/cni', '/opt/cni/bin', '/usr/libexec/cni'];

export function socketOf(slot: ClusterSlot, node: NodeName): string {
  return join(slot.runFolder, node, 'containerd.sock');
}

/** Starts a separate containerd for this node. It shares no root, state, socket or network with the machine's own. */
export async function startContainerd(
  launcher: ProcessLauncher,
  slot: ClusterSlot,
  node: NodeName,
  snapshotter: string,
): Promise<void> {
  const home = join(launcher.folder, 'nodes', node);
  const run = join(slot.runFolder, node);
  await mkdir(join(home, 'cni'), { recursive: true });
  const registries = registriesOf(launcher.folder);
  for (const folder of [run, registries]) await mkdir(folder, { recursive: true });
  await writeFile(join(home, 'cni', '10-arpeggio.conflist'), JSON.stringify(networkOf(slot, node, run), null, 2));
  await writeFile(
    join(home, 'containerd.toml'),
    configuration({ home, run, registries, socket: socketOf(slot, node), snapshotter }),
  );
  const name = `containerd-${node}`;
  const containerd = findProgram('containerd') ?? 'containerd';
  launcher.launch({
    name,
    command: containerd,
    args: ['--config', join(home, 'containerd.toml')],
    network: slot.network,
  });
  await until(`containerd of node ${node} answers`, 120_000, async () => {
    return (await tryCommand('ctr', ['--address', socketOf(slot, node), 'version'])).code === 0;
  }).catch((error: unknown) => {
    throw new Error(`${errorText(error)}; it says:\n${logTailOf(launcher.folder, name)}`);
  });
}

/**
 * Imports every image of a docker or OCI archive into this node's containerd. Returns the names of the images there.
 */
export async function importImage(slot: ClusterSlot, node: NodeName, archive: string): Promise<readonly string[]> {
  const address = ['--address', socketOf(slot, node), '--namespace', 'k8s.io'];
  const output = await runCommand('ctr', [...address, 'images', 'import', archive]);
  return [...output.matchAll(/^unpacking (\S+)/gm)].map(([, name = '']) => name);
}

/**
 * Gives an image on this node an additional name. A pod that uses that name pulls nothing, whatever digest the name
 * contains.
 */
export async function tagImage(slot: ClusterSlot, node: NodeName, image: string, name: string): Promise<void> {
  await runCommand('ctr', ['--address', socketOf(slot, node), '--namespace', 'k8s.io', 'images', 'tag', image, name]);
}

/** Makes the nodes of the cluster in this folder pull the images of `host` only from this URL. */
export function redirectRegistry(folder: string, host: string, url: string): void {
  mkdirSync(join(registriesOf(folder), host), { recursive: true });
  writeFileSync(join(registriesOf(folder), host, 'hosts.toml'), `server = "${url}"\n\n[host."${url}"]\n`);
}

function registriesOf(folder: string): string {
  return join(folder, 'registries');
}

/**
 * The CNI configuration. The network is routed, not bridged, so that every packet between pods passes the iptables
 * rules that implement Services.
 */
function networkOf(slot: ClusterSlot, node: NodeName, run: string): object {
  const ipam = {
    type: 'host-local',
    ranges: [[{ subnet: slot.podRange[node] }]],
    routes: [{ dst: '0.0.0.0/0' }],
    dataDir: join(run, 'addresses'),
  };
  return {
    cniVersion: '0.4.0',
    name: `${slot.network}-${node}`,
    plugins: [
      { type: 'ptp', ipMasq: false, ipam },
      { type: 'portmap', capabilities: { portMappings: true } },
    ],
  };
}

type ContainerdSettings = Readonly<Record<'home' | 'run' | 'registries' | 'socket' | 'snapshotter', string>>;

function configuration({ home, run, registries, socket, snapshotter }: ContainerdSettings): string {
  const cri = 'plugins."io.containerd.grpc.v1.cri"';
  const unused = [
    'snapshotter.v1.zfs',
    'snapshotter.v1.btrfs',
    'snapshotter.v1.devmapper',
    'snapshotter.v1.aufs',
    'internal.v1.opt',
  ];
  return `version = 2
root = "${join(home, 'containerd')}"
state = "${join(run, 'containerd')}"
disabled_plugins = [${unused.map((name) => `"io.containerd.${name}"`).join(', ')}]

[grpc]
  address = "${socket}"

[${cri}]
  sandbox_image = "${PAUSE_IMAGE}"
  restrict_oom_score_adj = true
  netns_mounts_under_state_dir = true

[${cri}.cni]
  bin_dir = "${cniFolder()}"
  conf_dir = "${join(home, 'cni')}"

[${cri}.registry]
  config_path = "${registries}"

[${cri}.containerd]
  snapshotter = "${snapshotter}"
  default_runtime_name = "runc"

[${cri}.containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"

[${cri}.containerd.runtimes.runc.options]
  SystemdCgroup = false
  Root = "${join(run, 'runc')}"
`;
}

function cniFolder(): string {
  const found = CNI_FOLDERS.find((folder) => existsSync(join(folder, 'ptp')));
  if (found === undefined)
    throw new Error(`no CNI plugins in ${CNI_FOLDERS.join(', ')}: install the package containernetworking-plugins`);
  return found;
}

/**
 * Removes files that containerd's helpers leave outside its folders: sockets of shims and results of network plugins.
 */
export async function removeContainerdLeftovers(slot: ClusterSlot): Promise<void> {
  for (const node of ['cpu', 'gpu'] as const) {
    const tasks = join(slot.runFolder, node, 'containerd', 'io.containerd.runtime.v2.task', 'k8s.io');
    for (const id of await entriesOf(tasks)) {
      const address = await readFile(join(tasks, id, 'address'), 'utf8').catch(() => '');
      if (address.startsWith('unix:///run/containerd/s/')) await rm(address.slice('unix://'.length), { force: true });
    }
  }
  const results = '/var/lib/cni/results';
  const ours = (await entriesOf(results)).filter(
    (name) => name.startsWith(`${slot.network}-cpu-`) || name.startsWith(`${slot.network}-gpu-`),
  );
  await Promise.all(ours.map((name) => rm(join(results, name), { force: true })));
}

async function entriesOf(folder: string): Promise<string[]> {
  return readdir(folder).catch(() => []);
}
