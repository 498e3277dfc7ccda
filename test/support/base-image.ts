import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  addBlob,
  addJson,
  CONFIG,
  finishLayout,
  readImage,
  LAYER,
  MANIFEST,
  readJson,
  blobPath,
  type Descriptor,
} from '../../scripts/images/image-layout.ts';
import { layerOf } from '../../scripts/images/layer.ts';
import { pushImage } from '../../scripts/images/push-image.ts';
import { buildah } from '../../tools/cluster/buildah.ts';
import { BASE_IMAGE, provideBase } from '../../tools/cluster/local-images.ts';

const [OWN, OTHER] = process.arch === 'arm64' ? ['arm64', 'amd64'] : ['amd64', 'arm64'];

/**
 * Puts a base for our images into a registry, and resolves to its name. For this machine's processor it is the one that
 * the cluster's tool provides, which needs root. For the other one nothing can run on it.
 */
export function pushBaseImage(registryHost: string): Promise<string> {
  return push(registryHost, async (layout) => {
    await provideBase();
    await buildah(['push', '--quiet', '--compression-level', '1', BASE_IMAGE, `oci:${layout}`]);
    const { digest } = readImage(layout);
    const { mediaType = MANIFEST } = readJson(layout, digest) as Partial<Descriptor>;
    const size = readFileSync(blobPath(layout, digest)).length;
    return [{ mediaType, digest, size, platform: { os: 'linux', architecture: OWN } }, await emptyBase(layout, OTHER)];
  });
}

/** The same for tests that start no container. */
export function pushEmptyBase(registryHost: string, architectures: readonly string[]): Promise<string> {
  return push(registryHost, (layout) => Promise.all(architectures.map((each) => emptyBase(layout, each))));
}

async function push(registryHost: string, fill: (layout: string) => Promise<readonly Descriptor[]>): Promise<string> {
  const layout = mkdtempSync(join(tmpdir(), 'arpeggio-base-'));
  try {
    const name = `${registryHost}/base:1`;
    await pushImage(finishLayout(layout, await fill(layout), '1'), name);
    return name;
  } finally {
    rmSync(layout, { recursive: true });
  }
}

/** It has one file, `/etc/architecture`, and settings that an image inherits or replaces. */
export async function emptyBase(layout: string, architecture: string): Promise<Descriptor> {
  writeFileSync(join(layout, architecture), architecture);
  const { content, diffId } = await layerOf(join(layout, architecture), '/etc/architecture');
  const platform = { os: 'linux', architecture };
  const config = addJson(layout, CONFIG, {
    ...platform,
    config: { Env: ['PATH=/usr/local/bin', 'NODE_ENV=base'], Cmd: ['base'], Labels: { base: 'yes' }, User: '0' },
    rootfs: { type: 'layers', diff_ids: [diffId] },
    history: [{ created_by: 'base' }],
  });
  const layers = [addBlob(layout, LAYER, content)];
  return { ...addJson(layout, MANIFEST, { schemaVersion: 2, mediaType: MANIFEST, config, layers }), platform };
}
