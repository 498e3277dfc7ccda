// Writes a built image in the format of `docker save`, the one archive format that Docker's two image stores, Podman and
// containerd all load. It holds one platform.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeTar } from '../tar.ts';
import { blobPath, readJson, type Descriptor, type Image, type Index, type Manifest } from './image-layout.ts';

/** `names` are the image's names after loading, each with a tag. */
export async function writeDockerArchive(path: string, image: Image, names: readonly string[]): Promise<void> {
  const { layout, digest } = image;
  const [platform, ...others] = (readJson(layout, digest) as Index).manifests;
  if (platform === undefined || others.length > 0) throw new Error(`the image in ${layout} must have one platform`);
  const { config, layers } = readJson(layout, platform.digest) as Manifest;
  const nameOf = (blob: Descriptor): string => blob.digest.replace('sha256:', '');
  const manifest = join(layout, 'manifest.json');
  // The layers stay compressed, which all of these programs detect.
  writeFileSync(manifest, JSON.stringify([{ Config: nameOf(config), RepoTags: names, Layers: layers.map(nameOf) }]));
  const blobs = new Map([config, ...layers].map((blob) => [nameOf(blob), blobPath(layout, blob.digest)]));
  await writeTar(path, [
    { name: 'manifest.json', from: manifest },
    ...[...blobs].map(([name, from]) => ({ name, from })),
  ]);
}
