// Implements `npm run cluster -- load`: puts a user's image, from an archive or built from a Dockerfile, into every
// node of the cluster.
import { existsSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { importImage } from './containerd.ts';
import { existingCluster } from './existing.ts';
import { NODES } from './full-level.ts';
import type { Image } from './images.ts';
import { withProgress } from './progress.ts';
import { slotOf } from './slot.ts';
import { readState } from './state.ts';
import { buildUserImage } from './user-image.ts';

/** An image that a user wants to load: an archive, or a folder with a Dockerfile and the name for its image. */
export type ImageSource =
  | { readonly kind: 'Archive'; readonly archive: string }
  | { readonly kind: 'Folder'; readonly folder: string; readonly name: string };

/**
 * Parses the command's arguments. Relative paths are resolved from `from`. Throws an error that says what to enter
 * instead.
 */
export function parseImageSource([what, name, ...more]: readonly string[], from = process.cwd()): ImageSource {
  if (what === undefined || more.length > 0)
    throw new Error('load takes an archive, or a folder and the name of its image');
  const path = resolve(from, what);
  if (!existsSync(path))
    throw new Error(`${what} is not there; write an archive with: docker save NAME:TAG -o ${what}`);
  if (statSync(path).isFile()) {
    if (name !== undefined) throw new Error(`${what} is an archive, which has its names already; leave out ${name}`);
    return { kind: 'Archive', archive: path };
  }
  return folderSource(what, path, name);
}

function folderSource(what: string, folder: string, name: string | undefined): ImageSource {
  if (!existsSync(join(folder, 'Dockerfile')))
    throw new Error(`${what} holds no Dockerfile; give the folder with it, or an archive`);
  if (name === undefined)
    throw new Error(`give the name the image is to have as well, such as: load ${what} ${basename(folder)}:1`);
  if (!/:[^/]+$/.test(name) || name.endsWith(':latest')) {
    const tagged = `${name.replace(/:latest$/, '')}:1`;
    throw new Error(`${name} needs a tag other than latest, which nodes always pull; such as ${tagged}`);
  }
  return { kind: 'Folder', folder, name };
}

/**
 * Loads an image into every node of the cluster in this folder, or of the user's own cluster. Returns the image's names
 * there.
 */
export async function loadIntoCluster(folder: string, source: ImageSource): Promise<readonly string[]> {
  const load = process.env['ARPEGGIO_CLUSTER'] === 'existing' ? await intoExisting() : intoNodes(folder);
  const image =
    source.kind === 'Archive'
      ? { name: '', archive: source.archive }
      : await buildUserImage(source.folder, source.name);
  const names = await withProgress('loading the image into the nodes', () => load(image));
  // The archive of a build contains additional names, which the user does not need.
  return source.kind === 'Folder' ? [source.name] : names;
}

type Load = (image: Image) => Promise<readonly string[]>;

function intoNodes(folder: string): Load {
  const { level, slot } = readState(folder) ?? {};
  if (level === 'api') throw new Error('a cluster of level api runs no pods, so it takes no images');
  if (slot === undefined) throw new Error("no cluster is up; 'npm run cluster -- up' starts one");
  return async ({ archive }) => {
    const names = await Promise.all(NODES.map((node) => importImage(slotOf(slot), node, archive)));
    return [...new Set(names.flat())];
  };
}

async function intoExisting(): Promise<Load> {
  const cluster = await existingCluster();
  if (!cluster.takesImages)
    throw new Error(
      'this is no local cluster, so set ARPEGGIO_LOAD_IMAGE to the command that loads an image (docs/contribute/clusters.md)',
    );
  return async (image) => {
    await cluster.loadImage(image);
    return image.name === '' ? [] : [image.name];
  };
}
