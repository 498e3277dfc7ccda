// Writes the software bill of materials (SBOM) of a release in the CycloneDX format: each released file, and the
// components in it.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseImageName } from '../images/image-name.ts';
import { checksumOf } from './checksums.ts';
import { billFileOf, type Release, type ReleaseFile } from './release.ts';

type Component = { readonly 'bom-ref': string } & Readonly<Record<string, unknown>>;

/**
 * Lists the packages with code in the bundles, not those of the lock file, most of which are only for development and
 * tests.
 */
export function writeBillOfMaterials(release: Release, files: readonly ReleaseFile[], target: string): ReleaseFile {
  const { version, homepage } = release;
  const parts = new Map(files.flatMap(partsOf).map((part) => [part['bom-ref'], part]));
  const fileComponents = files.map(({ name, base }) => ({
    'bom-ref': name,
    type: base === undefined ? 'file' : 'container',
    name,
    version,
    hashes: [{ alg: 'SHA-256', content: checksumOf(join(target, name)) }],
  }));
  const refsOf = (components: readonly Component[]): string[] =>
    [...new Set(components.map((component) => component['bom-ref']))].toSorted();
  const bill = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: {
      component: {
        'bom-ref': 'arpeggio',
        type: 'application',
        name: 'arpeggio',
        version,
        licenses: [{ expression: 'Apache-2.0' }],
        externalReferences: [{ type: 'vcs', url: homepage }],
      },
    },
    components: [...fileComponents, ...refsOf([...parts.values()]).map((ref) => parts.get(ref))],
    dependencies: [
      { ref: 'arpeggio', dependsOn: refsOf(fileComponents) },
      ...files.map((file) => ({ ref: file.name, dependsOn: refsOf(partsOf(file)) })),
    ],
  };
  const name = billFileOf(version);
  writeFileSync(join(target, name), `${JSON.stringify(bill, undefined, 2)}\n`);
  return { name };
}

function partsOf({ packages = [], node, base }: ReleaseFile): readonly Component[] {
  const libraries = packages.map(({ name, version, license }) =>
    withPackageUrl(`pkg:npm/${name.replace('@', '%40')}@${version}`, {
      type: 'library',
      name,
      version,
      licenses: [{ expression: license }],
    }),
  );
  return [...libraries, ...(node === undefined ? [] : [nodeOf(node)]), ...(base === undefined ? [] : [baseOf(base)])];
}

/** Vulnerability scanners identify Node by its CPE. Grype would skip it with CycloneDX's type `platform`. */
function nodeOf(version: string): Component {
  const cpe = `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`;
  return withPackageUrl(`pkg:generic/node@${version}`, { type: 'application', name: 'node', version, cpe });
}

function baseOf(name: string): Component {
  const { host, repository, digest = '' } = parseImageName(name);
  const imageName = `${host}/${repository}`;
  const url = `pkg:oci/${repository.replace(/.*\//, '')}@${digest}?repository_url=${encodeURIComponent(imageName)}`;
  return withPackageUrl(url, { type: 'container', name: imageName, version: digest });
}

function withPackageUrl(purl: string, fields: object): Component {
  return { 'bom-ref': purl, ...fields, purl };
}
