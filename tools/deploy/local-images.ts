// The images of `npm run deploy` on a local cluster: ours and those of `--load-image` are loaded into the nodes.
import { join } from 'node:path';
import { version } from '#cli/version.ts';
import { errorText } from '#core/base/error-text.ts';
import type { Architecture } from '../../scripts/images/build-images.ts';
import { writeDockerArchive } from '../../scripts/images/docker-archive.ts';
import type { Image } from '../../scripts/images/image-layout.ts';
import { runCommand, tryCommand } from '../cluster/command.ts';
import type { ImageLoader } from '../cluster/image-loader.ts';

/** Its host is `localhost`, so a node that lacks an image never pulls a stranger's image of the same name. */
export const LOCAL_REPOSITORY = 'localhost/arpeggio';

export type Engine = 'docker' | 'podman';

/** How images reach a local cluster. */
export interface LocalDelivery {
  readonly loader: ImageLoader;
  /** Has the images of `--load-image`, and gets the worker image to build on. Undefined if none answers. */
  readonly engine: Engine | undefined;
}

/**
 * A loaded image cannot be named by digest, since each runtime computes its own. So the tag contains the digest: changed
 * code replaces the pods, and unchanged code does not.
 */
export function localTag(digest: string): string {
  return `${version()}-${digest.replace('sha256:', '').slice(0, 12)}`;
}

export async function findEngine(): Promise<Engine | undefined> {
  for (const engine of ['docker', 'podman'] as const) {
    const answer = await tryCommand(engine, ['info'], { timeoutMs: 60_000 }).catch(() => undefined);
    if (answer?.code === 0) return engine;
  }
  return undefined;
}

/** Rejects unless the engine has the image. Resolves to a warning if the nodes could only emulate its architecture. */
export async function checkAppImage(
  engine: Engine | undefined,
  name: string,
  nodes: Architecture,
): Promise<string | undefined> {
  if (engine === undefined) throw new Error('--load-image needs Docker or Podman, and neither answers; start one');
  const { code, stdout } = await tryCommand(engine, ['image', 'inspect', '--format', '{{.Architecture}}', name]);
  if (code !== 0) throw new Error(`${engine} has no image ${name} for --load-image; build or pull it first`);
  if (stdout.trim() === nodes) return undefined;
  return `${name} is for ${stdout.trim()} and the nodes are ${nodes}; if its pods fail, build it with --platform linux/${nodes}`;
}

/** `folder` takes the archives. */
export async function loadOwnImages(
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

export async function loadAppImage({ loader, engine }: LocalDelivery, name: string, folder: string): Promise<void> {
  const archive = join(folder, `app-${name.replaceAll(/\W/g, '_')}.tar`);
  await runCommand(engine ?? 'docker', ['save', '--output', archive, name]);
  await loader.load({ name, archive });
}
