// Selects the context, cluster and user from a kubeconfig, and applies kubectl's command-line overrides such as
// `--context` and `--server`.
import { KubeconfigError } from './kubeconfig-error.ts';
import { withoutEmpty, type ClusterEntry, type KubeconfigEntries, type UserEntry } from './kubeconfig-file.ts';

/** kubectl's connection and identity flags, by name. An empty value counts as unset. */
export interface KubectlFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly namespace?: string;
  readonly cluster?: string;
  readonly user?: string;
  readonly server?: string;
  readonly 'tls-server-name'?: string;
  readonly 'certificate-authority'?: string;
  readonly 'insecure-skip-tls-verify'?: boolean;
  readonly token?: string;
  readonly 'client-certificate'?: string;
  readonly 'client-key'?: string;
  readonly as?: string;
  readonly 'as-uid'?: string;
  readonly 'as-group'?: readonly string[];
  /** Each is `key=value`. */
  readonly 'as-user-extra'?: readonly string[];
}

/** One context with its cluster and user, after the flags have overridden them. A name is empty if there is none. */
export interface SelectedContext {
  readonly contextName: string;
  readonly clusterName: string;
  readonly userName: string;
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
  readonly namespace: string | undefined;
}

/** `flags` has no empty values. An entry that a flag names must exist; one that a context names need not. */
export function chooseContext(entries: KubeconfigEntries, flags: KubectlFlags): SelectedContext {
  const contextName = flags.context ?? entries.currentContext;
  const context = {
    ...requireEntry('context', entries.contexts, contextName),
    ...pick(flags, 'cluster', 'user', 'namespace'),
  };
  const { cluster: clusterName = '', user: userName = '', namespace } = context;
  const cluster = requireEntry('cluster', entries.clusters, flags.cluster) ?? entries.clusters.get(clusterName);
  const user = requireEntry('user', entries.users, flags.user) ?? entries.users.get(userName);
  return {
    contextName: contextName ?? '',
    clusterName,
    userName,
    namespace,
    cluster: overriddenCluster(cluster ?? {}, flags),
    user: overriddenUser(user ?? {}, flags),
  };
}

function requireEntry<Entry>(
  what: string,
  entries: ReadonlyMap<string, Entry>,
  name: string | undefined,
): Entry | undefined {
  if (name === undefined) return undefined;
  if (entries.has(name)) return entries.get(name);
  const names = [...entries.keys()].toSorted().join(', ');
  throw new KubeconfigError(`the kubeconfig has no ${what} ${name}; available: ${names || 'none'}`);
}

function pick<Name extends keyof KubectlFlags>(flags: KubectlFlags, ...names: Name[]): Pick<KubectlFlags, Name> {
  return withoutEmpty(Object.fromEntries(names.map((name) => [name, flags[name]]))) as Pick<KubectlFlags, Name>;
}

function overriddenCluster(entry: ClusterEntry, flags: KubectlFlags): ClusterEntry {
  const trust = pick(flags, 'certificate-authority', 'insecure-skip-tls-verify');
  const cluster = { ...entry };
  // A flag about trust replaces all trust settings of the file, and `--server` discards its `tls-server-name`.
  if (Object.keys(trust).length > 0) {
    delete cluster['certificate-authority'];
    delete cluster['certificate-authority-data'];
    delete cluster['insecure-skip-tls-verify'];
  }
  if (flags.server !== undefined) delete cluster['tls-server-name'];
  return { ...cluster, ...trust, ...pick(flags, 'server', 'tls-server-name') };
}

function overriddenUser(entry: UserEntry, flags: KubectlFlags): UserEntry {
  const user = { ...entry, ...pick(flags, 'token', 'client-certificate', 'client-key', 'as', 'as-uid') };
  if (flags['client-certificate'] !== undefined) delete user['client-certificate-data'];
  if (flags['client-key'] !== undefined) delete user['client-key-data'];
  if (flags['as-group'] !== undefined) user['as-groups'] = [...flags['as-group']];
  if (flags['as-user-extra'] !== undefined)
    user['as-user-extra'] = { ...user['as-user-extra'], ...extrasOf(flags['as-user-extra']) };
  return user;
}

function extrasOf(pairs: readonly string[]): Record<string, string[]> {
  const extras = new Map<string, string[]>();
  for (const pair of pairs) {
    const [, key, value = ''] = /^([^=]*)=(.*)$/s.exec(pair) ?? [];
    if (key === undefined) throw new KubeconfigError(`--as-user-extra is "${pair}"; write it as key=value`);
    extras.set(key, [...(extras.get(key) ?? []), value]);
  }
  return Object.fromEntries(extras);
}
