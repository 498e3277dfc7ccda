// Builds a container image from a Dockerfile with buildah, and saves it as an archive that nodes can import. Archives
// are cached by a hash of the build's inputs.
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, renameSync, rmSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { buildah, hasImage, imageId, imageLabel, saveImage } from './buildah.ts';
import { cacheFolder } from './folders.ts';
import { withLock } from './lock.ts';
import { withProgress } from './progress.ts';

export type ImageBuild = {
  readonly dockerfile: string;
  readonly context: string;
  /** The name with registry and tag. */
  readonly name: string;
  /** Folders that replace stages of the Dockerfile, by the stage's name. */
  readonly stages?: Readonly<Record<string, string>>;
  /** The images on which the Dockerfile is based. If one of them changes, the image is built again. */
  readonly bases?: readonly string[];
  /** Values for the Dockerfile's `ARG`s. */
  readonly args?: Readonly<Record<string, string>>;
  /**
   * Files of this machine that the build may read, as `host path:path in the build:ro`. They do not count as inputs.
   */
  readonly volumes?: readonly string[];
  /**
   * Whether files get the time of the build instead of 1970. Python needs that, because it recompiles a module whose
   * time differs from the one recorded in its bytecode.
   */
  readonly keepsTimes?: boolean;
};

/**
 * Builds an image and returns the path of its archive. If the inputs have not changed, returns the existing archive.
 * `files` lists the files of the context that count as inputs; by default all do.
 */
export async function buildImage(build: ImageBuild, files?: readonly string[]): Promise<string> {
  const key = await keyOf(build, files ?? [build.context]);
  // Other images are based on the image's name, not on the archive, so both must come from this build.
  const isNamed = (await hasImage(build.name)) && (await imageLabel(build.name, KEY_LABEL)) === key;
  if (isNamed && existsSync(archivePath(build.name, key))) return archivePath(build.name, key);
  return withProgress(`building the image ${build.name}`, async () => {
    const stages = Object.entries(build.stages ?? {});
    const from = stages.flatMap(([stage, folder]) => ['--build-context', `${stage}=${folder}`]);
    const args = Object.entries(build.args ?? {}).flatMap(([name, value]) => ['--build-arg', `${name}=${value}`]);
    const buildArgs = [
      '--file',
      build.dockerfile,
      ...from,
      ...args,
      ...(build.volumes ?? []).flatMap((volume) => ['--volume', volume]),
      ...(build.keepsTimes === true ? [] : ['--timestamp', '0']),
      '--label',
      `${KEY_LABEL}=${key}`,
      '--tag',
      build.name,
      build.context,
    ];
    await buildah(['bud', '--quiet', '--isolation', 'chroot', ...buildArgs]);
    // Remove the previous image of this name, which is now untagged and as large as this one. Images that another build
    // uses, or used when it was interrupted, cannot be removed. That only costs disk space.
    await buildah(['rmi', '--prune']).catch(() => undefined);
    return writeArchive(build.name, key);
  });
}

/** The archive of an image in buildah's storage. */
export async function archiveOf(name: string): Promise<string> {
  const key = (await imageId(name)).replace(/^sha256:/, '').slice(0, 12);
  return existsSync(archivePath(name, key)) ? archivePath(name, key) : writeArchive(name, key);
}

/** The label of images that we build. It holds a hash of all inputs. */
const KEY_LABEL = 'arpeggio.dev/inputs';
const ARCHIVE_RETENTION_MS = 24 * 60 * 60 * 1000;

function archivePath(name: string, key: string): string {
  return join(cacheFolder(), 'images', `${stemOf(name)}-${key}.tar`);
}

function stemOf(name: string): string {
  return name.replaceAll(/[/:]/g, '_');
}

async function writeArchive(name: string, key: string): Promise<string> {
  const path = archivePath(name, key);
  return withLock(`${path}.lock`, async () => {
    rmSync(`${path}.part`, { force: true });
    await saveImage(name, `${path}.part`);
    renameSync(`${path}.part`, path);
    removeOld(stemOf(name));
    return path;
  });
}

/** Removes the archives of earlier builds, except those of the last 24 hours: a cluster may still be loading them. */
function removeOld(stem: string): void {
  const folder = join(cacheFolder(), 'images');
  const archives = readdirSync(folder).filter((entry) => entry.startsWith(`${stem}-`) && entry.endsWith('.tar'));
  for (const path of archives.map((entry) => join(folder, entry))) {
    if (statSync(path).mtimeMs < Date.now() - ARCHIVE_RETENTION_MS) rmSync(path, { force: true });
  }
}

async function keyOf(build: ImageBuild, files: readonly string[]): Promise<string> {
  const hash = createHash('sha256').update(readFileSync(build.dockerfile));
  for (const base of build.bases ?? []) hash.update(await imageId(base));
  for (const folder of [...files, ...Object.values(build.stages ?? {})]) hashTree(hash, folder);
  return hash.digest('hex').slice(0, 12);
}

/**
 * Adds all files under a folder to the hash. A symlink is hashed by its target path, as the image stores it: it may
 * point to a folder, or to nothing.
 */
export function hashTree(hash: ReturnType<typeof createHash>, folder: string): void {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => !entry.isDirectory()).map((entry) => join(entry.parentPath, entry.name));
  for (const path of paths.sort()) {
    const stats = lstatSync(path);
    const content = stats.isSymbolicLink() ? readlinkSync(path) : readFileSync(path);
    hash.update(`\0${relative(folder, path)}\0${stats.mode}\0`).update(content);
  }
}
