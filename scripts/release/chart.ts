// Packages the Helm chart of a release, pinned to the release's images, and renders `install.yaml` from it for users
// without Helm.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { ROOT } from '../command.ts';
import { parseImageName } from '../images/image-name.ts';
import { writeTar } from '../tar.ts';
import { chartFileOf, type Release, type ReleaseFile } from './release.ts';
import { runProgram } from './run-program.ts';

const NAMESPACE = 'arpeggio-system';

/** Writes the chart archive and `install.yaml`, which is that chart with its default values. */
export async function writeChart(release: Release, target: string, scratch: string): Promise<readonly ReleaseFile[]> {
  const chart = join(scratch, 'chart');
  cpSync(join(ROOT, 'charts/arpeggio'), chart, { recursive: true });
  cpSync(join(ROOT, 'LICENSE'), join(chart, 'LICENSE'));
  const { operator, worker } = release.images;
  const { host, repository } = parseImageName(operator.name);
  replaceIn(join(chart, 'values.yaml'), [
    [/^( {2}registry: ).*/m, `$1"${host}"`],
    [/^( {2}repository: ).*/m, `$1"${repository}"`],
  ]);
  replaceIn(join(chart, 'README.md'), [
    [/(`image\.registry` \| )`.*?`/, `$1\`"${host}"\``],
    [/(`image\.repository` \| )`.*?`/, `$1\`"${repository}"\``],
    [/\]\(\.\.\/\.\.\//g, `](${release.homepage}/blob/v${release.version}/`],
  ]);
  // The digests are annotations, not values: `helm upgrade --reuse-values` would carry values into the next version,
  // which would then run the old images.
  const digests = `  arpeggio.dev/operator-digest: ${operator.digest}\n  arpeggio.dev/worker-digest: ${worker.digest}\n`;
  replaceIn(join(chart, 'Chart.yaml'), [[/^annotations:\n/m, `home: ${release.homepage}\n$&${digests}`]]);
  const name = chartFileOf(release.version);
  await writeTar(join(target, name), [{ name: 'arpeggio', from: chart }]);
  writeFileSync(join(target, 'install.yaml'), await installYamlOf(join(target, name), release.version));
  return [{ name }, { name: 'install.yaml' }];
}

function replaceIn(path: string, changes: readonly (readonly [RegExp, string])[]): void {
  let text = readFileSync(path, 'utf8');
  for (const [pattern, replacement] of changes) {
    if (text.search(pattern) < 0)
      throw new Error(`${path} has nothing like ${pattern.source}, which a release replaces`);
    text = text.replace(pattern, replacement);
  }
  writeFileSync(path, text);
}

async function installYamlOf(chart: string, version: string): Promise<string> {
  // The oldest Kubernetes version that the chart supports. Some releases of Helm assume an older one.
  const options = ['--namespace', NAMESPACE, '--kube-version', '1.31.0'];
  const objects = await runProgram('helm', ['template', 'arpeggio', chart, ...options]);
  refuseSecrets(objects);
  const namespace = `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${NAMESPACE}\n`;
  return `# Arpeggio ${version}: the chart with its default values.\n${namespace}${objects}`;
}

/**
 * Throws if the YAML has a Secret with data. Everybody who installs from the released file would have the same, public
 * password.
 */
export function refuseSecrets(yaml: string): void {
  type Found = { kind?: string; metadata?: { name?: string }; data?: object; stringData?: object } | null;
  const filled = (loadAll(yaml) as readonly Found[]).find(
    (found) => found?.kind === 'Secret' && Object.keys({ ...found.data, ...found.stringData }).length > 0,
  );
  if (filled !== undefined)
    throw new Error(`install.yaml would contain the Secret ${filled?.metadata?.name ?? ''}; turn it off by default`);
}
