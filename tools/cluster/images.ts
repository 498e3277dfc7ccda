// Builds Arpeggio's container images from the working tree with buildah, for the local cluster.
import { chmodSync, cpSync, linkSync, mkdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from './command.ts';
import { cacheFolder, REPOSITORY } from './folders.ts';
import { archiveOf, buildImage } from './image-archive.ts';
import { BASE_IMAGE, provideBase, provideRedis } from './base-images.ts';
import { withLock } from './lock.ts';
import { withProgress } from './progress.ts';
import { REDIS_IMAGE } from './redis-image.ts';
import { librariesOf } from './root-filesystem.ts';

export type Image = { readonly name: string; readonly archive: string };

const VERSION = (JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8')) as { version: string }).version;

export const OPERATOR_IMAGE = `ghcr.io/arpeggio-dev/operator:${VERSION}`;
export const WORKER_IMAGE = `ghcr.io/arpeggio-dev/worker:${VERSION}`;
export const EXAMPLES_IMAGE = `ghcr.io/arpeggio-dev/examples:${VERSION}`;

/** The image of `examples/celery-app`. `buildUserImage` builds it. */
export const CELERY_APP_IMAGE = `ghcr.io/arpeggio-dev/celery-app:${VERSION}`;

/** The names of the images that `buildImages` returns. */
export const IMAGE_NAMES = [OPERATOR_IMAGE, WORKER_IMAGE, EXAMPLES_IMAGE, REDIS_IMAGE];

/**
 * Builds the images of operator, worker and examples from the current state of the repository, and provides that of
 * Redis.
 */
export async function buildImages(): Promise<Image[]> {
  await provideBase();
  await provideRedis();
  return withLock(join(cacheFolder(), 'images', 'build.lock'), async () => {
    const stage = await buildStage();
    const buildProgramImage = (name: string, program: string): Promise<string> =>
      buildImage(
        {
          dockerfile: join(REPOSITORY, program, 'Dockerfile'),
          context: REPOSITORY,
          name,
          stages: { build: stage },
          bases: [BASE_IMAGE],
          args: { BASE_IMAGE },
        },
        [],
      );
    const operator = await buildProgramImage(OPERATOR_IMAGE, 'operator');
    const worker = await buildProgramImage(WORKER_IMAGE, 'worker-image');
    const context = join(REPOSITORY, 'examples');
    const dockerfile = join(context, 'Dockerfile');
    const examples = await buildImage({
      dockerfile,
      context,
      name: EXAMPLES_IMAGE,
      bases: [WORKER_IMAGE],
      args: { WORKER_IMAGE },
    });
    return [
      { name: OPERATOR_IMAGE, archive: operator },
      { name: WORKER_IMAGE, archive: worker },
      { name: EXAMPLES_IMAGE, archive: examples },
      { name: REDIS_IMAGE, archive: await archiveOf(REDIS_IMAGE) },
    ];
  });
}

/** Fills a folder with the result of the Dockerfiles' build stage: this project's Node, its libatomic and fresh bundles. */
async function buildStage(): Promise<string> {
  const node = realpathSync(process.execPath);
  const stage = join(cacheFolder(), 'images', 'stage');
  rmSync(stage, { recursive: true, force: true });
  const program = join(stage, 'src/node_modules/node-linux-host/bin/node');
  mkdirSync(join(program, '..'), { recursive: true });
  linkOrCopy(node, program);
  chmodSync(program, 0o755);
  const libatomic = (await librariesOf([node])).find((path) => path.endsWith('/libatomic.so.1'));
  if (libatomic === undefined) throw new Error(`${node} loads no libatomic, so the Dockerfiles need not copy it`);
  cpSync(realpathSync(libatomic), join(stage, 'usr/lib/host/libatomic.so.1.0'));
  const bundle = ['scripts/bundle.ts', join(stage, 'src/dist')];
  await withProgress('bundling the programs', () => runCommand(node, bundle, { cwd: REPOSITORY }));
  return stage;
}

function linkOrCopy(from: string, to: string): void {
  try {
    linkSync(from, to);
  } catch {
    cpSync(from, to); // A hard link cannot cross filesystems.
  }
}
