// Reads and writes container images on disk in the OCI image layout: a folder of blobs that are named after their
// digests.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The OCI media types. */

export const INDEX = 'application/vnd.oci.image.index.v1+json';
export const MANIFEST = 'application/vnd.oci.image.manifest.v1+json';
export const CONFIG = 'application/vnd.oci.image.config.v1+json';
export const LAYER = 'application/vnd.oci.image.layer.v1.tar+gzip';

export type Descriptor = {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
  readonly platform?: { readonly os: string; readonly architecture: string };
};

export type Index = { readonly manifests: readonly Descriptor[] };
export type Manifest = { readonly config: Descriptor; readonly layers: readonly Descriptor[] };

/** An image for one or more platforms: its layout folder, and the digest of its index. */
export type Image = { readonly layout: string; readonly digest: string };

export function digestOf(content: Buffer): string {
  return `sha256:${createHash('sha256').update(content).digest('hex')}`;
}

export function blobPath(layout: string, digest: string): string {
  if (!/^sha256:[\da-f]{64}$/.test(digest)) throw new Error(`"${digest}" is not a digest`);
  return join(layout, 'blobs', ...digest.split(':'));
}

export function addBlob(layout: string, mediaType: string, content: Buffer): Descriptor {
  const digest = digestOf(content);
  const path = blobPath(layout, digest);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return { mediaType, digest, size: content.length };
}

export function addJson(layout: string, mediaType: string, value: object): Descriptor {
  return addBlob(layout, mediaType, Buffer.from(JSON.stringify(value)));
}

export function readJson(layout: string, digest: string): unknown {
  return JSON.parse(readFileSync(blobPath(layout, digest), 'utf8'));
}

/** Completes a layout with the index of these manifests. Other tools find the image by `tag`. */
export function finishLayout(layout: string, manifests: readonly Descriptor[], tag: string): Image {
  const index = addJson(layout, INDEX, { schemaVersion: 2, mediaType: INDEX, manifests });
  const named = { ...index, annotations: { 'org.opencontainers.image.ref.name': tag } };
  writeFileSync(join(layout, 'index.json'), JSON.stringify({ schemaVersion: 2, mediaType: INDEX, manifests: [named] }));
  writeFileSync(join(layout, 'oci-layout'), JSON.stringify({ imageLayoutVersion: '1.0.0' }));
  return { layout, digest: index.digest };
}

/** The image of a layout that `finishLayout` has completed. */
export function readImage(layout: string): Image {
  const { manifests } = JSON.parse(readFileSync(join(layout, 'index.json'), 'utf8')) as Index;
  return { layout, digest: manifests[0]?.digest ?? '' };
}
