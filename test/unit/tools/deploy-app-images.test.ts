// The images of `--load-image`. A script stands in for Docker and Podman, and writes its arguments as the archive.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ImageLoader } from '../../../tools/cluster/image-loader.ts';
import { findAppImage, loadAppImage, type ContainerEngine } from '../../../tools/deploy/local-images.ts';

let bin: string;

beforeEach(() => {
  bin = mkdtempSync(join(tmpdir(), 'arpeggio-engine-'));
  vi.stubEnv('PATH', bin);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(bin, { recursive: true });
});

/** Loads `shop:1` into amd64 nodes. `platform` is the only value that the engine accepts for `save --platform`. */
async function load(engine: ContainerEngine, { tags = ['shop:1'], architecture = 'amd64', platform = 'none' }) {
  const script = `#!/bin/sh
case "$*" in
  "image inspect shop:1") echo '${JSON.stringify([{ Architecture: architecture, RepoTags: tags }])}' ;;
  "save --platform ${platform} --output "*) printf %s "$6 for $3" > "$5" ;;
  "save --output "*) printf %s "$4" > "$3" ;;
  *) exit 125 ;;
esac`;
  writeFileSync(join(bin, engine), script, { mode: 0o755 });
  const warnings: string[] = [];
  const loaded: string[] = [];
  const loader: ImageLoader = {
    target: 'the test',
    check: () => Promise.resolve(),
    load: ({ archive }) => Promise.resolve(loaded.push(readFileSync(archive, 'utf8'))),
  };
  const image = await findAppImage(engine, 'shop:1', 'amd64', (line) => warnings.push(line));
  await loadAppImage({ loader, engine, appImages: [image] }, image, bin);
  return { name: image.name, loaded, warnings };
}

test.each([
  { architecture: 'amd64', platform: 'linux/amd64', warns: false },
  { architecture: '', platform: 'linux/amd64', warns: false },
  { architecture: 'arm64', platform: 'linux/arm64', warns: true },
])(
  '`deploy --load-image` exports only the platform $platform of an image whose architecture Docker reports as "$architecture"',
  async ({ warns, ...image }) => {
    const { loaded, warnings } = await load('docker', image);
    expect(loaded).toEqual([`shop:1 for ${image.platform}`]);
    expect(warnings).toEqual(warns ? [expect.stringContaining('build it with --platform linux/amd64')] : []);
  },
);

test('`deploy --load-image` exports the whole image if Docker lacks `save --platform`', async () => {
  expect(await load('docker', {})).toEqual({ name: 'shop:1', loaded: ['shop:1'], warnings: [] });
});

// `docker` may be Podman's wrapper of that name.
test.each(['podman', 'docker'] as const)(
  '`deploy --load-image` loads an image under the `localhost/` name that %s gave it, and warns of that name',
  async (engine) => {
    expect(await load(engine, { tags: ['localhost/workshop:1', 'localhost/shop:1'] })).toEqual({
      name: 'localhost/shop:1',
      loaded: ['localhost/shop:1'],
      warnings: [expect.stringContaining('shop:1 is loaded as localhost/shop:1')],
    });
  },
);

test("`deploy --load-image` prefers an image's `docker.io/` name to its `localhost/` name, and then gives no warning", async () => {
  const name = 'docker.io/library/shop:1';
  expect(await load('podman', { tags: ['localhost/shop:1', name] })).toEqual({ name, loaded: [name], warnings: [] });
});

test("`deploy --load-image` rejects an image that Podman finds only through an alias, and lists the image's real names", async () => {
  await expect(load('podman', { tags: ['r.example/store:1'] })).rejects.toThrow('only as r.example/store:1');
});
