// Creates the gzipped tar layers of a container image from local files.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { nodeFor, type NodePlatform } from '../release/node-binary.ts';
import { cached } from '../cached.ts';
import { gzipped, tarOf } from '../tar.ts';
import { digestOf } from './image-layout.ts';

/** `diffId` is the digest of the uncompressed content. */
export type Layer = { readonly content: Buffer; readonly diffId: string };

/** Creates a layer that puts a local file or folder at an absolute path in the image. */
export async function layerOf(from: string, to: string, isProgram = false): Promise<Layer> {
  const parts = to.split('/').slice(1);
  const folders = parts.slice(1).map((_, at) => ({ name: parts.slice(0, at + 1).join('/') }));
  const tar = await buffer(tarOf([...folders, { name: parts.join('/'), from, isProgram }]));
  return { content: await gzipped(tar), diffId: digestOf(tar) };
}

/** The layer with the Node binary. It is cached, because compressing Node takes longer than the rest of the build. */
export async function nodeLayer(platform: NodePlatform, to: string): Promise<Layer> {
  const { program, version } = await nodeFor(platform);
  const folder = await cached(`layer-${platform}-${version}${to.replaceAll('/', '-')}`, async (empty) => {
    const { content, diffId } = await layerOf(program, to, true);
    writeFileSync(join(empty, 'content'), content);
    writeFileSync(join(empty, 'diff-id'), diffId);
  });
  return { content: readFileSync(join(folder, 'content')), diffId: readFileSync(join(folder, 'diff-id'), 'utf8') };
}
