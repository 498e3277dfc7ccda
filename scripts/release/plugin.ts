// Packages the kubectl plugin for a release: an archive with the single-file executable for each architecture, and the
// manifest by which krew installs them.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { ROOT } from '../command.ts';
import { ARCHITECTURES, NODE_PLATFORMS, type Architecture } from '../images/build-images.ts';
import { packagesOfNotice } from '../licenses.ts';
import { makeSingleFile } from '../single-file.ts';
import { writeTar } from '../tar.ts';
import { checksumOf } from './checksums.ts';
import { nodeFor } from './node-binary.ts';
import type { Release, ReleaseFile } from './release.ts';

const PROGRAM = 'kubectl-arpeggio';
/** krew requires the manifest to be named after the plugin. */
const KREW_MANIFEST = 'arpeggio.yaml';

/** Writes the archives and the manifest. */
export async function writePlugin(release: Release, target: string, scratch: string): Promise<readonly ReleaseFile[]> {
  const archives = await Promise.all(ARCHITECTURES.map((each) => writeArchive(each, release, target, scratch)));
  const manifest = {
    apiVersion: 'krew.googlecontainertools.github.com/v1alpha2',
    kind: 'Plugin',
    metadata: { name: 'arpeggio' },
    spec: {
      version: `v${release.version}`,
      homepage: release.homepage,
      shortDescription: 'Run and watch Arpeggio workflows',
      description: 'Runs, follows and steers the workflows, task queues and worker pools of Arpeggio.\n',
      platforms: archives.map(({ name, arch }) => ({
        selector: { matchLabels: { os: 'linux', arch } },
        uri: `${release.homepage}/releases/download/v${release.version}/${name}`,
        sha256: checksumOf(join(target, name)),
        bin: PROGRAM,
      })),
    },
  };
  writeFileSync(join(target, KREW_MANIFEST), dump(manifest, { lineWidth: -1 }));
  return [...archives, { name: KREW_MANIFEST }];
}

async function writeArchive(
  arch: Architecture,
  { version }: Release,
  target: string,
  scratch: string,
): Promise<ReleaseFile & { readonly arch: Architecture }> {
  const folder = join(scratch, `plugin-${arch}`);
  mkdirSync(folder);
  const program = await makeSingleFile(folder, version, NODE_PLATFORMS[arch]);
  const notice = `${program}.licenses.txt`;
  const name = `${PROGRAM}-${version}-linux-${arch}.tar.gz`;
  await writeTar(join(target, name), [
    { name: PROGRAM, from: program, isProgram: true },
    { name: 'LICENSE', from: join(ROOT, 'LICENSE') },
    { name: 'licenses.txt', from: notice },
  ]);
  const node = (await nodeFor(NODE_PLATFORMS[arch])).version;
  return { name, arch, node, packages: packagesOfNotice(readFileSync(notice, 'utf8')) };
}
