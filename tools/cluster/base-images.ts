// Provides the third-party images that the local cluster needs, such as the base image and Redis. Each is pulled if
// possible. Otherwise a substitute with the same name is assembled from this machine's programs and libraries.
import { realpathSync } from 'node:fs';
import { buildah, hasImage, imageLabel } from './buildah.ts';
import { findProgram } from './command.ts';
import { withLock } from './lock.ts';
import { cacheFolder } from './folders.ts';
import { join } from 'node:path';
import { installPackages } from './packages.ts';
import { say } from './progress.ts';
import { makeImage, RECIPE_LABEL, recipeOf, type RootFilesystem } from './root-filesystem.ts';
import { REDIS_IMAGE } from './redis-image.ts';

/**
 * The base image of `operator/Dockerfile` and `worker-image/Dockerfile`. It has no digest here, because a substitute
 * would not match it.
 */
export const BASE_IMAGE = 'gcr.io/distroless/cc-debian13:nonroot';

/**
 * Puts the base of our images into buildah's storage. It is pulled or, where that fails, made from this machine's
 * libraries.
 */
export function provideBase(): Promise<void> {
  return provideImage({
    name: BASE_IMAGE,
    programs: [],
    librariesOf: [realpathSync(process.execPath)],
    users: [{ name: 'nonroot', id: 65532 }],
    writable: ['/home/nonroot'],
    config: ['--user', '65532', '--workingdir', '/home/nonroot'],
  });
}

/**
 * Puts the Redis of the chart and the tests into buildah's storage: pulled, or made from this machine's redis-server.
 */
export async function provideRedis(): Promise<void> {
  if (findProgram('redis-server') === undefined) await installPackages(['redis-server']);
  const programs = ['redis-server', 'redis-cli'].map((name) => findProgram(name)).filter((path) => path !== undefined);
  const config = ['--user', '999:999', '--workingdir', '/data', '--port', '6379', '--cmd', '["redis-server"]'];
  await provideImage({
    name: REDIS_IMAGE,
    programs: [...new Set(programs.flatMap((path) => [path, realpathSync(path)]))],
    librariesOf: [],
    users: [{ name: 'redis', id: 999 }],
    writable: ['/data'],
    config: [...config, '--env', 'PATH=/usr/local/bin:/usr/bin:/bin'],
  });
}

/** Makes an image that no registry has, in buildah's storage. */
export async function provideLocal(image: RootFilesystem): Promise<void> {
  await withLock(LOCK, async () => {
    if (!(await isCurrent(image))) await makeImage(image);
  });
}

const LOCK = join(cacheFolder(), 'images', 'provide.lock');
const PULL_TIMEOUT_MS = 120_000;

/** Puts an image into buildah's storage: pulled or, where that fails, made from this machine's files. */
export async function provideImage(image: RootFilesystem): Promise<void> {
  await withLock(LOCK, async () => {
    if (await isCurrent(image)) return;
    if (!(await hasImage(image.name)) && (await tryPull(image.name))) return;
    await makeImage(image);
  });
}

/**
 * Whether the stored image is up to date. A pulled image has no recipe and always is. An assembled one is while its
 * recipe is unchanged.
 */
async function isCurrent(image: RootFilesystem): Promise<boolean> {
  if (!(await hasImage(image.name))) return false;
  const recipe = await imageLabel(image.name, RECIPE_LABEL);
  return recipe === '' || recipe === recipeOf(image);
}

async function tryPull(name: string): Promise<boolean> {
  try {
    await buildah(['pull', '--quiet', '--retry', '0', name], { timeoutMs: PULL_TIMEOUT_MS });
    return true;
  } catch {
    say(`${name} cannot be pulled; making one of that name from this machine's programs and libraries`);
    return false;
  }
}
