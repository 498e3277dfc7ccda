// Loads images into the nodes of a local cluster without a registry, for `npm run deploy` and for the demo. It detects
// kind, k3d, minikube and Docker Desktop from the Node objects, because a context can have any name.
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { errorText } from '#core/base/error-text.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { runCommand, runCommandWithLog, type CommandOutcome } from './command.ts';
import type { Image } from './images.ts';
import { say } from './progress.ts';

export interface ImageLoader {
  /** For messages, such as `the kind cluster dev`. */
  readonly target: string;
  /** Rejects if the cluster's tool is missing or cannot see the cluster. Changes nothing. */
  check(): Promise<unknown>;
  /** Loads a docker archive into every node. */
  load(image: Image): Promise<unknown>;
}

export interface Node extends KubeObject {
  readonly spec?: { readonly providerID?: string };
}

export const nodeResource = { group: '', version: 'v1', plural: 'nodes', kind: 'Node' };

/**
 * The command in `ARPEGGIO_LOAD_IMAGE` takes precedence over detection. Undefined if the images must come from a
 * registry.
 */
export async function findImageLoader(client: KubeClient, context: string): Promise<ImageLoader | undefined> {
  const template = process.env['ARPEGGIO_LOAD_IMAGE'] ?? '';
  if (template !== '') return customLoader(template);
  return detectImageLoader((await listObjects<Node>(client, { resource: nodeResource })).objects, context);
}

export function detectImageLoader(nodes: readonly Node[], context: string): ImageLoader | undefined {
  const names = nodes.map(({ metadata }) => metadata.name);
  const providerIds = nodes.map(({ spec }) => spec?.providerID ?? '').join('\n');
  const [, provider = '', kindCluster] = /^kind:\/\/([^/\n]+)\/([^/\n]+)\//m.exec(providerIds) ?? [];
  // Docker Desktop's kind provisioner names its cluster `desktop`, and does not install the program `kind`.
  if (kindCluster === 'desktop' && context !== 'kind-desktop') return dockerDesktopLoader(names);
  if (kindCluster !== undefined) return kindLoader(kindCluster, provider);
  const [, k3dCluster] = /^k3s:\/\/k3d-(.+)-server-\d+$/m.exec(providerIds) ?? [];
  if (k3dCluster !== undefined) return k3dLoader(k3dCluster);
  const [profile] = nodes.flatMap(({ metadata }) => metadata.labels?.['minikube.k8s.io/name'] ?? []);
  if (profile !== undefined) return minikubeLoader(profile);
  // The kubeadm provisioner has one node, which shares Docker's image store.
  return names.join() === 'docker-desktop' ? dockerDesktopLoader([]) : undefined;
}

function kindLoader(name: string, provider: string): ImageLoader {
  const target = `the kind cluster ${name}`;
  // kind prefers Docker wherever it is installed, also for a cluster that runs in Podman.
  const env = provider === 'podman' ? { KIND_EXPERIMENTAL_PROVIDER: provider } : {};
  return {
    target,
    check: async () => {
      const clusters = await runTool('kind', ['get', 'clusters'], env);
      if (!clusters.split('\n').includes(name))
        throw new Error(`kind get clusters does not list ${name}; select the container engine that runs this cluster`);
    },
    load: ({ archive }) => runTool('kind', ['load', 'image-archive', archive, '--name', name], env),
  };
}

function k3dLoader(name: string): ImageLoader {
  return {
    target: `the k3d cluster ${name}`,
    check: () => runTool('k3d', ['cluster', 'list', name]),
    // k3d logs a failed import and exits with 0. Its `--mode direct` would not, but fails at random on closed streams.
    load: async ({ archive }) => {
      const { stderr } = await runToolWithLog('k3d', ['image', 'import', archive, '--cluster', name]);
      const failure = /failed to (import images|copy image tar)[\s\S]*/.exec(stderr);
      if (failure !== null) throw new Error(`k3d could not load ${archive}: ${failure[0].trim()}`);
    },
  };
}

function minikubeLoader(profile: string): ImageLoader {
  const listImages = (): Promise<string> => runTool('minikube', ['image', 'ls', '--profile', profile]);
  return {
    target: `the minikube profile ${profile}`,
    check: listImages,
    // minikube exits with 0 after a failed load. Its list of images is not proof enough: it merges those of all nodes,
    // and may show an older image of the same name. So its log is checked too.
    load: async ({ name, archive }) => {
      const args = ['image', 'load', archive, '--profile', profile, '--alsologtostderr'];
      const { stderr } = await runToolWithLog('minikube', args);
      const failures = stderr.match(/Failed to load cached images.*|failed pushing to: \S.*/g);
      if (failures !== null) throw new Error(`minikube could not load ${archive}: ${failures.join('\n')}`);
      // An archive that the user supplied has no name here. minikube lists short names with a registry prefix.
      if (name === '' || (await listImages()).split('\n').some((line) => `/${line}`.endsWith(`/${name}`))) return;
      throw new Error(`minikube does not list ${name} after loading it; its log ends with:\n${stderr.slice(-2_000)}`);
    },
  };
}

/**
 * The nodes of the kind provisioner pull through a mirror that serves Docker's image store. They keep an older image of
 * the same tag, though, so the archive is also imported into each of these node containers.
 */
function dockerDesktopLoader(nodeContainers: readonly string[]): ImageLoader {
  return {
    target: 'Docker Desktop',
    check: async () => {
      const system = (await runTool('docker', ['info', '--format', '{{.OperatingSystem}}'])).trim();
      if (!system.includes('Docker Desktop'))
        throw new Error(
          `docker uses an engine on ${system}, not Docker Desktop; unset DOCKER_HOST, and run: docker context use desktop-linux`,
        );
    },
    load: async ({ archive }) => {
      await runTool('docker', ['load', '--input', archive]);
      const script = 'docker exec --interactive "$1" ctr --namespace=k8s.io images import --all-platforms - < "$2"';
      for (const node of nodeContainers)
        await runCommand('sh', ['-c', script, 'sh', node, archive]).catch((error: unknown) =>
          say(`node ${node} must pull the image from Docker Desktop, because the import failed: ${errorText(error)}`),
        );
    },
  };
}

function customLoader(template: string): ImageLoader {
  return {
    target: 'the nodes, with the command in ARPEGGIO_LOAD_IMAGE',
    check: () => Promise.resolve().then(() => loadCommand(template, { name: '', archive: '' })),
    load: (image) => runCommand('sh', ['-c', loadCommand(template, image)]),
  };
}

/**
 * The command that loads an image, with quoted values in place of `{archive}` and `{image}`. A shell runs it, so it may
 * be a pipeline.
 */
export function loadCommand(template: string, { archive, name }: Image): string {
  if (!/\{(archive|image)\}/.test(template)) {
    throw new Error(
      `ARPEGGIO_LOAD_IMAGE is "${template}" and names neither {archive} nor {image}; see docs/contribute/clusters.md`,
    );
  }
  return template.replaceAll('{archive}', () => shellQuote(archive)).replaceAll('{image}', () => shellQuote(name));
}

async function runTool(program: string, args: readonly string[], env: Record<string, string> = {}): Promise<string> {
  return (await runToolWithLog(program, args, env)).stdout;
}

async function runToolWithLog(
  program: string,
  args: readonly string[],
  env: Record<string, string> = {},
): Promise<CommandOutcome> {
  try {
    return await runCommandWithLog(program, args, { env });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new Error(`the program ${program} is not on the PATH; it is needed to load images into this cluster`, {
      cause: error,
    });
  }
}
