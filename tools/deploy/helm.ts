// Runs the user's `helm` for `npm run deploy`, always against the context that was checked, and hides the differences
// between Helm 3 and Helm 4.
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import type { KubeObject } from '#io/kube/object.ts';
import { ROOT } from '../../scripts/command.ts';
import { tryCommand } from '../cluster/command.ts';

const CHART = join(ROOT, 'charts/arpeggio');
const HELM_INSTALL_ADVICE = 'install Helm 3.14 or newer, or Helm 4: https://helm.sh/docs/intro/install';

/** A release of the chart, which need not exist yet. */
export interface HelmRelease {
  readonly name: string;
  readonly namespace: string;
  readonly kubeconfig: string | undefined;
  /** Empty if the kubeconfig has none. */
  readonly context: string;
}

export interface Revision {
  readonly revision: number;
  readonly status: string;
}

/** The Helm commands for one release. They reject with Helm's error message. */
export class Helm {
  readonly version: string;
  readonly #release: HelmRelease;

  private constructor(version: string, release: HelmRelease) {
    this.version = version;
    this.#release = release;
  }

  /** Rejects if Helm is missing, or too old to combine a release's values with the defaults of a newer chart. */
  static async open(release: HelmRelease): Promise<Helm> {
    const outcome = await tryCommand('helm', ['version', '--template={{.Version}}']).catch(() => undefined);
    if (outcome === undefined) throw new Error(`the program helm is not on the PATH; ${HELM_INSTALL_ADVICE}`);
    const version = /^v(\d+\.\d+(\.\d+)?)/.exec(outcome.stdout)?.[1];
    if (version !== undefined && version.localeCompare('3.14', 'en', { numeric: true }) >= 0)
      return new Helm(version, release);
    throw new Error(`helm has the version ${version ?? 'unknown'}; ${HELM_INSTALL_ADVICE}`);
  }

  /** Whether this Helm has `--take-ownership`. */
  get canTakeOwnership(): boolean {
    return this.version.localeCompare('3.17', 'en', { numeric: true }) >= 0;
  }

  /** Oldest first. Empty before the first installation. */
  async history(): Promise<readonly Revision[]> {
    try {
      return JSON.parse(await this.#run(['history', this.#release.name, '--output=json'])) as readonly Revision[];
    } catch (error) {
      if (String(error).includes('release: not found')) return [];
      throw error;
    }
  }

  /** The values that the user gave for this revision, as JSON. */
  valuesOf({ revision }: Revision): Promise<string> {
    return this.#run(['get', 'values', this.#release.name, `--revision=${revision}`, '--output=json']);
  }

  /** Renders the chart with `values` on top of the installed release's. It does not contact the cluster. */
  async render(installedValues: string, values: readonly string[]): Promise<readonly KubeObject[]> {
    // Without a cluster, Helm assumes the Kubernetes version of its own release date, which the chart may reject.
    const args = ['template', this.#release.name, CHART, '--kube-version=1.99.0', '--values=-', ...values];
    return (loadAll(await this.#run(args, installedValues)) as (KubeObject | null)[]).filter((each) => each !== null);
  }

  /** Installs or upgrades, and does not wait for pods. The release keeps the values that these do not replace. */
  async upgrade(args: readonly string[]): Promise<void> {
    // Helm 4 uses server-side apply, in which kubectl owns the fields of CRDs that it created. Conflicts can be forced
    // only in that mode, and Helm would not choose it by itself for a release made by Helm 3.
    const force = this.version.startsWith('3.') ? [] : ['--server-side=true', '--force-conflicts'];
    const flags = ['--install', '--reset-then-reuse-values', ...force];
    await this.#run(['upgrade', this.#release.name, CHART, ...flags, ...args]);
  }

  async #run(args: readonly string[], input = ''): Promise<string> {
    const { namespace, kubeconfig, context } = this.#release;
    // Always name the context, because the current one may change while the images are built.
    const targetFlags = [`--namespace=${namespace}`, `--kube-context=${context}`];
    if (kubeconfig !== undefined) targetFlags.push(`--kubeconfig=${kubeconfig}`);
    // Clear the variables that would make Helm use a different cluster or user than the one that was checked and shown.
    const env = { HELM_KUBEAPISERVER: '', HELM_KUBETOKEN: '', HELM_KUBEASUSER: '', HELM_KUBEASGROUPS: '' };
    const { code, stdout, stderr } = await tryCommand('helm', [...args, ...targetFlags], { input, env });
    if (code === 0) return stdout;
    // Omit the command line, which may contain a password.
    throw new Error(`helm says: ${stderr.replace(/^[\s\S]*^Error: /m, '').trim()}`);
  }
}
