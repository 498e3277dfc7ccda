// Publishes a release that was built before: pushes the images and the Helm chart, signs them and the checksums with
// cosign, attaches the attestations to the images, and creates the release on GitHub.
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readImage } from '../images/image-layout.ts';
import { isLocalHost, parseImageName } from '../images/image-name.ts';
import { checkPush, pushedDigest, pushImage } from '../images/push-image.ts';
import type { RegistryOptions } from '../images/registry.ts';
import { attestationsOf, type Attestation } from './attestations.ts';
import { verifyChecksums, CHECKSUMS, SIGNATURE } from './checksums.ts';
import { chartFileOf, RELEASE_FILE, pinnedName, type Release, type ReleasedImage } from './release.ts';
import { requirePrograms, runProgram } from './run-program.ts';

export type PublishOptions = RegistryOptions & { readonly tag?: string; readonly key?: string };

/**
 * The release on GitHub comes last, so whoever finds it also finds the rest. It is safe to run again after a failure.
 */
export async function publishRelease(folder: string, options: PublishOptions): Promise<void> {
  const files = verifyChecksums(folder);
  const release = JSON.parse(readFileSync(join(folder, RELEASE_FILE), 'utf8')) as Release;
  await checkPreconditions(release, options);
  const images = Object.values(release.images);
  const attested = images.map((image) => ({ image, attestations: attestationsOf(folder, release, image) }));
  const isPlain = options.plainHttp === true || isLocalHost(parseImageName(release.images.operator.name).host);
  for (const image of images) await pushArchive(folder, image, options);
  const chart = [join(folder, chartFileOf(release.version)), `oci://${release.registry}/charts`];
  await runProgram('helm', ['push', ...chart, ...(isPlain ? ['--plain-http'] : [])]);
  const chartDigest = await pushedDigest(chartNameOf(release), options);
  if (chartDigest === undefined) throw new Error(`Helm has pushed ${chartNameOf(release)}, but it cannot be read`);
  const pushed = [...images.map(pinnedName), `${chartNameOf(release)}@${chartDigest}`];
  const signing = ['--yes', ...keyOptions(options.key)];
  const inRegistry = [...signing, ...(isPlain ? ['--allow-http-registry'] : [])];
  await runProgram('cosign', ['sign', ...inRegistry, ...pushed]);
  for (const { image, attestations } of attested)
    for (const each of attestations) await attach(each, image, inRegistry);
  await runProgram('cosign', ['sign-blob', ...signing, '--bundle', join(folder, SIGNATURE), join(folder, CHECKSUMS)]);
  for (const name of pushed) console.log(`pushed and signed ${name}`);
  const paths = [...files, CHECKSUMS, SIGNATURE].map((name) => join(folder, name));
  if (options.tag !== undefined) await createGitHubRelease(release, options.tag, paths, pushed);
}

async function createGitHubRelease(
  release: Release,
  tag: string,
  paths: readonly string[],
  pushed: readonly string[],
): Promise<void> {
  const notes = [
    `[What has changed](${release.homepage}/blob/${tag}/CHANGELOG.md)\n`,
    ...pushed.map((name) => `- \`${name}\``),
  ];
  const page = ['--repo', release.homepage, '--verify-tag', '--title', release.version, '--notes', notes.join('\n')];
  if (isPrerelease(release.version)) page.push('--prerelease');
  console.log(`published ${(await runProgram('gh', ['release', 'create', tag, ...page, ...paths])).trim()}`);
}

/**
 * Whether the version is a SemVer prerelease, such as `1.0.0-rc.1`. GitHub does not infer that from the tag, and would
 * show it as the latest release.
 */
function isPrerelease(version: string): boolean {
  return /^[\d.]+-/.test(version);
}

function chartNameOf({ registry, version }: Release): string {
  return `${registry}/charts/arpeggio:${version}`;
}

/** Without the last two options, cosign contacts Sigstore's servers even if it has a key. */
function keyOptions(key: string | undefined): readonly string[] {
  return key === undefined ? [] : ['--key', key, '--use-signing-config=false', '--tlog-upload=false'];
}

async function checkPreconditions(release: Release, options: PublishOptions): Promise<void> {
  const { tag, key } = options;
  if (tag !== undefined && tag !== `v${release.version}`)
    throw new Error(`the tag is ${tag}, but the files are of version ${release.version}; tag it v${release.version}`);
  const installHint = 'scripts/release/environment.yml installs it from conda-forge';
  await requirePrograms({
    'helm version': installHint,
    'cosign version': installHint,
    ...(tag !== undefined && { 'gh --version': installHint }),
  });
  // A wrong key or password must be detected before anything is pushed.
  if (key !== undefined) await runProgram('cosign', ['public-key', '--key', key]);
  await checkPush(chartNameOf(release), options);
  for (const { name, digest } of Object.values(release.images)) {
    await checkPush(name, options);
    const found = (await pushedDigest(name, options)) ?? digest;
    if (found !== digest)
      throw new Error(`${name} exists as ${found}, and this release has ${digest}. A version never changes: raise it`);
  }
}

async function pushArchive(folder: string, { name, file }: ReleasedImage, options: RegistryOptions): Promise<void> {
  using layout = mkdtempDisposableSync(join(tmpdir(), 'arpeggio-publish-'));
  await runProgram('tar', ['-xf', join(folder, file), '-C', layout.path]);
  await pushImage(readImage(layout.path), name, options);
}

async function attach(
  { type, predicate }: Attestation,
  image: ReleasedImage,
  signing: readonly string[],
): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'arpeggio-attest-'));
  const file = join(folder.path, 'predicate.json');
  writeFileSync(file, JSON.stringify(predicate));
  await runProgram('cosign', ['attest', ...signing, '--type', type, '--predicate', file, pinnedName(image)]);
}
