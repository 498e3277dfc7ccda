// Pulls the base image from an OCI registry over HTTP, so that images can be built without a container engine.
import { errorText } from '#core/base/error-text.ts';
import { digestOf, INDEX, MANIFEST, type Descriptor, type Index, type Manifest } from './image-layout.ts';
import { parseImageName } from './image-name.ts';
import { Repository, type RegistryOptions } from './registry.ts';

/** The fields of an image config that the build changes. All others stay as in the base image. */
export type ImageConfig = {
  readonly os: string;
  readonly architecture: string;
  readonly config?: { readonly Env?: readonly string[]; readonly Labels?: Readonly<Record<string, string>> };
  readonly rootfs: { readonly diff_ids: readonly string[] };
  readonly history?: readonly object[];
};

export type BaseImage = {
  /** The name with the digest that it had when it was pulled. */
  readonly name: string;
  readonly config: ImageConfig;
  readonly layers: readonly { readonly mediaType: string; readonly content: Buffer }[];
};

export const ANY_MANIFEST = [
  INDEX,
  MANIFEST,
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

/** Pulls an image for Linux on one architecture. Everything that has a digest is verified against it. */
export async function pullBase(name: string, architecture: string, options: RegistryOptions): Promise<BaseImage> {
  const repository = new Repository(parseImageName(name), 'pull', options);
  const get = async (kind: 'manifests' | 'blobs', reference: string): Promise<Buffer> => {
    const headers = kind === 'blobs' ? {} : { accept: ANY_MANIFEST };
    const response = await repository.requestOk(`${kind}/${reference}`, { headers }).catch((cause: unknown) => {
      throw new Error(`${errorText(cause)}\nThe base image ${name} comes from there; --base-image names a mirror`, {
        cause,
      });
    });
    const content = Buffer.from(await response.arrayBuffer());
    if (reference.includes(':') && digestOf(content) !== reference)
      throw new Error(`the registry of ${name} has sent ${digestOf(content)} in place of ${reference}`);
    return content;
  };
  const wrongPlatformError = new Error(
    `the base image ${name} is not for linux/${architecture}; name another with --base-image`,
  );
  const { host, repository: path, digest, tag = 'latest' } = repository.name;
  const top = await get('manifests', digest ?? tag);
  let found = JSON.parse(top.toString()) as Index | Manifest;
  const fits = (platform: Descriptor['platform']): boolean =>
    platform?.os === 'linux' && platform.architecture === architecture;
  if ('manifests' in found) {
    const chosen = found.manifests.find(({ platform }) => fits(platform));
    if (chosen === undefined) throw wrongPlatformError;
    found = JSON.parse((await get('manifests', chosen.digest)).toString()) as Manifest;
  }
  const config = JSON.parse((await get('blobs', found.config.digest)).toString()) as ImageConfig;
  if (!fits(config)) throw wrongPlatformError;
  const layers = found.layers.map(async ({ mediaType, digest: layer }) => ({
    // Convert Docker's media type to the OCI name of the same format.
    mediaType: mediaType.replace('docker.image.rootfs.diff.tar.gzip', 'oci.image.layer.v1.tar+gzip'),
    content: await get('blobs', layer),
  }));
  return { name: `${host}/${path}@${digestOf(top)}`, config, layers: await Promise.all(layers) };
}
