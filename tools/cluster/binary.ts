// Builds the Go binary that contains all components of the local cluster (etcd, the Kubernetes programs, kwok, CoreDNS,
// kubectl and helm) from `tools/cluster/controlplane`, and caches it.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { withRetries } from './retry.ts';
import { findProgram, runCommand, tryCommand } from './command.ts';
import { cacheFolder, REPOSITORY } from './folders.ts';
import { withLock } from './lock.ts';
import { withProgress } from './progress.ts';

/** The Kubernetes version of the local cluster. go.mod must require the same one. */
const KUBERNETES_VERSION = 'v1.38.0';

const MODULE = join(REPOSITORY, 'tools/cluster/controlplane');
const ADDONS = { helm: 'helm.sh/helm/v4/cmd/helm', kwok: 'sigs.k8s.io/kwok/cmd/kwok' };
const ALTERNATIVE_ADVICE =
  'or set ARPEGGIO_CLUSTER=existing to use the cluster of your current kubeconfig (docs/contribute/clusters.md)';

/**
 * The path of the binary, whose first argument selects the component. It is built once for each content of the Go
 * module, and then taken from the cache.
 */
export function controlPlaneBinary(): Promise<string> {
  const what = `building Kubernetes ${KUBERNETES_VERSION}, once for this machine (10 to 25 minutes on 2 cores)`;
  return buildCached('controlplane', what, async (path) => {
    for (const name of ['helm', 'kwok'] as const) await buildAddon(`${cachedPath('controlplane')}-${name}`, name);
    await build(path, '.', versionFlags());
  });
}

export function isControlPlaneBuilt(): boolean {
  return existsSync(cachedPath('controlplane'));
}

/** The path of a program that is this component when it is called by that name. Only the component is compiled. */
export function componentBinary(name: 'certificates' | 'kwok'): Promise<string> {
  if (isControlPlaneBuilt()) return controlPlaneBinary();
  return buildCached(name, `building the program ${name}`, (path) =>
    name === 'kwok' ? buildAddon(path, name) : buildCertificates(path),
  );
}

/** `runAddon` in main.go says why these have their own module. */
function buildAddon(path: string, name: keyof typeof ADDONS): Promise<void> {
  return build(path, ADDONS[name], [], join(MODULE, 'addons'));
}

/** The module's own `main` would import all of Kubernetes, while `certificates.go` needs only Go's standard library. */
async function buildCertificates(path: string): Promise<void> {
  const source = `${path}.go`;
  writeFileSync(
    source,
    `${readFileSync(join(MODULE, 'certificates.go'), 'utf8')}\nfunc main() { runCertificates() }\n`,
  );
  await build(path, source, []).finally(() => rmSync(source));
}

/**
 * The path of a static program that waits for SIGTERM. It is the only file in the pause image, which holds a pod's
 * namespaces.
 */
export function pauseBinary(): Promise<string> {
  return buildCached('pause', 'building the pause program', (path) => build(path, './pause', []));
}

function cachedPath(name: string): string {
  return join(cacheFolder(), `${name}-${moduleHash()}`);
}

async function buildCached(name: string, what: string, make: (path: string) => Promise<void>): Promise<string> {
  const path = cachedPath(name);
  if (existsSync(path)) return path;
  return withLock(`${path}.lock`, async () => {
    if (existsSync(path)) return path;
    await assertGo();
    const unfinished = `${path}.${process.pid}.part`;
    try {
      // Retry, because Go downloads its modules and the network can fail. Go's build cache keeps what is already
      // compiled.
      await withProgress(what, () => withRetries(`building ${name}`, () => make(unfinished)));
      renameSync(unfinished, path);
    } finally {
      rmSync(unfinished, { force: true });
    }
    return path;
  });
}

/** The user's own `kubectl` and `helm` if they are installed, or else symlinks in `folder` to our binary. */
export function clientPrograms(binary: string, folder: string): { kubectl: string; helm: string } {
  mkdirSync(folder, { recursive: true });
  return { kubectl: programOr('kubectl', binary, folder), helm: programOr('helm', binary, folder) };
}

function programOr(name: 'kubectl' | 'helm', binary: string, folder: string): string {
  const found = findProgram(name);
  if (found !== undefined) return found;
  const link = join(folder, name);
  rmSync(link, { force: true });
  symlinkSync(binary, link);
  return link;
}

function moduleHash(): string {
  const hash = createHash('sha256').update(process.arch);
  const files = readdirSync(MODULE, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map((entry) => join(entry.parentPath, entry.name)).sort();
  for (const path of paths) hash.update(`\0${relative(MODULE, path)}\0`).update(readFileSync(path));
  return hash.digest('hex').slice(0, 12);
}

async function assertGo(): Promise<void> {
  const required = /^go (\S+)$/m.exec(readFileSync(join(MODULE, 'go.mod'), 'utf8'))?.[1] ?? '1.27.0';
  if (process.platform !== 'linux')
    throw new Error(
      `the cluster needs Linux and this is ${process.platform}; use a Linux machine ${ALTERNATIVE_ADVICE}`,
    );
  if (findProgram('go') === undefined)
    throw new Error(`Go is missing: install Go ${required} or newer from https://go.dev/dl ${ALTERNATIVE_ADVICE}`);
  // In the module's folder an older Go (1.21 or newer) downloads the version from go.mod, if it is allowed to.
  const { code, stdout, stderr } = await tryCommand('go', ['env', 'GOVERSION'], { cwd: MODULE });
  const installed = stdout.trim().replace(/^go/, '');
  if (code === 0 && !isOlder(installed, required)) return;
  const why = code === 0 ? `is ${installed}` : `said: ${stderr.trim().split('\n')[0] ?? ''}`;
  throw new Error(
    `Go is too old (it ${why}): install Go ${required} or newer from https://go.dev/dl ${ALTERNATIVE_ADVICE}`,
  );
}

/** Whether version `a` is older than `b`. Both are dotted numbers; text after the numbers is ignored. */
export function isOlder(a: string, b: string): boolean {
  const numbers = (version: string): number[] => (/^[\d.]+/.exec(version)?.[0] ?? '0').split('.').map(Number);
  const left = numbers(a);
  const right = numbers(b);
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const difference = (left[i] ?? 0) - (right[i] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return false;
}

function versionFlags(): string[] {
  const [major = '', minor = ''] = KUBERNETES_VERSION.slice(1).split('.');
  return ['k8s.io/component-base/version', 'k8s.io/client-go/pkg/version'].flatMap((name) => [
    `-X ${name}.gitVersion=${KUBERNETES_VERSION}`,
    `-X ${name}.gitMajor=${major}`,
    `-X ${name}.gitMinor=${minor}`,
  ]);
}

/** The compiler spends much of its time on debug information, which the linker would strip, and on collecting garbage. */
async function build(path: string, pack: string, flags: readonly string[], cwd = MODULE): Promise<void> {
  const withoutDebugInfo = ['-gcflags=all=-dwarf=false', '-ldflags', ['-s -w', ...flags].join(' ')];
  await runCommand('go', ['build', '-trimpath', '-buildvcs=false', ...withoutDebugInfo, '-o', path, pack], {
    cwd,
    env: { CGO_ENABLED: '0', GOGC: '400', GOMEMLIMIT: '3GiB' },
    timeoutMs: 3_600_000,
  });
}
