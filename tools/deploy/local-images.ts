// Delivers images to a local cluster, such as kind, for `npm run deploy` without a registry. Arpeggio's images and
// those of `--load-image` are loaded directly into the nodes.
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { version } from '#cli/version.ts';
import { errorText } from '#core/base/error-text.ts';
import type { Architecture } from '../../scripts/images/build-images.ts';
import { writeDockerArchive } from '../../scripts/images/docker-archive.ts';
import type { Image } from '../../scripts/images/image-layout.ts';
import { parseImageName } from '../../scripts/images/image-name.ts';
import { runCommand, tryCommand } from '../cluster/command.ts';
import type { ImageLoader } from '../cluster/image-loader.ts';

/** Its host is `localhost`, so a node that lacks an image never pulls a stranger's image of the same name. */
export const LOCAL_REPOSITORY = 'localhost/arpeggio';

export type ContainerEngine = 'docker' | 'podman';

/** How images reach a local cluster. */
export interface LocalDelivery {
  readonly loader: ImageLoader;
  /**
   * The source of the images of `--load-image`. It also gets the worker image, for users to build on. Undefined if
   * neither Docker nor Podman responds.
   */
  readonly engine: ContainerEngine | undefined;
  readonly appImages: readonly AppImage[];
}

/** An image of `--load-image`. */
export interface AppImage {
  /** The name that the engine and the nodes know, which may differ from the one that the user gave. */
  readonly name: string;
  /** The architectures to try to export, best first. */
  readonly architectures: readonly string[];
}

/**
 * A loaded image cannot be named by digest, since each runtime computes its own. So the tag contains the digest: changed
 * code replaces the pods, and unchanged code does not.
 */
export function localTag(digest: string): string {
  return `${version()}-${digest.replace('sha256:', '').slice(0, 12)}`;
}

export async function findContainerEngine(): Promise<ContainerEngine | undefined> {
  for (const engine of ['docker', 'podman'] as const) {
    const outcome = await tryCommand(engine, ['info'], { timeoutMs: 60_000 }).catch(() => undefined);
    if (outcome?.code === 0) return engine;
  }
  return undefined;
}

/**
 * Rejects unless the engine has the image. Warns if pods must use a different name for it, or could run it only by
 * emulation.
 */
export async function findAppImage(
  engine: ContainerEngine | undefined,
  requestedName: string,
  nodes: Architecture,
  say: (line: string) => void,
): Promise<AppImage> {
  if (engine === undefined) throw new Error('--load-image needs Docker or Podman, and neither answers; start one');
  const { code, stdout } = await tryCommand(engine, ['image', 'inspect', requestedName]);
  if (code !== 0) throw new Error(`${engine} has no image ${requestedName} for --load-image; build or pull it first`);
  const [inspected] = JSON.parse(stdout) as [{ readonly Architecture?: string; readonly RepoTags: readonly string[] }];
  // Docker's containerd store gives no architecture for a multi-platform image that lacks this machine's platform.
  const { Architecture: architecture = '', RepoTags: tags } = inspected;
  const sameName = tags.find((tag) => isDeepStrictEqual(parseImageName(tag), parseImageName(requestedName)));
  // Podman completes a short name, for a built image with localhost/. Kubernetes would complete it with docker.io/.
  const name = sameName ?? tags.find((tag) => tag.endsWith(`/${requestedName}`));
  if (name === undefined)
    throw new Error(`${engine} knows ${requestedName} only as ${tags.join(', ')}; give --load-image the full name`);
  if (sameName === undefined)
    say(`Warning:    ${requestedName} is loaded as ${name}; use that name with init and in pools`);
  if (architecture === nodes || architecture === '') return { name, architectures: [nodes] };
  say(
    `Warning:    ${name} is for ${architecture} and the nodes are ${nodes}; if its pods fail, build it with --platform linux/${nodes}`,
  );
  return { name, architectures: [nodes, architecture] };
}

/** Loads the operator and worker images into the nodes. Their archives are written to `folder`. */
export async function loadArpeggioImages(
  { loader, engine }: LocalDelivery,
  images: Readonly<Record<'operator' | 'worker', Image>>,
  folder: string,
): Promise<void> {
  for (const [program, image] of Object.entries(images)) {
    const repository = `${LOCAL_REPOSITORY}/${program}`;
    const name = `${repository}:${localTag(image.digest)}`;
    const archive = join(folder, `arpeggio-${program}.tar`);
    await writeDockerArchive(archive, image, [`${repository}:${version()}`, name]);
    await loader.load({ name, archive });
    if (program !== 'worker' || engine === undefined) continue;
    // The installation works without this copy, which only serves the FROM of users' Dockerfiles.
    await runCommand(engine, ['load', '--input', archive]).catch((error: unknown) =>
      console.log(`  warning: ${engine} cannot build images FROM ${repository}: ${errorText(error)}`),
    );
  }
}

export async function loadAppImage(local: LocalDelivery, image: AppImage, folder: string): Promise<void> {
  const archive = join(folder, `app-${image.name.replaceAll(/\W/g, '_')}.tar`);
  await saveImage(local.engine ?? 'docker', image, archive);
  await local.loader.load({ name: image.name, archive });
}

/**
 * Without `--platform`, Docker's containerd store exports the index of a pulled image with platforms whose content it
 * lacks, and the nodes refuse that archive. Podman and Docker before 28 do not have the option.
 */
async function saveImage(engine: ContainerEngine, { name, architectures }: AppImage, archive: string): Promise<void> {
  for (const architecture of engine === 'docker' ? architectures : []) {
    const { code } = await tryCommand(engine, [
      'save',
      '--platform',
      `linux/${architecture}`,
      '--output',
      archive,
      name,
    ]);
    if (code === 0) return;
  }
  await runCommand(engine, ['save', '--output', archive, name]);
}
