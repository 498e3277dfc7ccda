// Appends the user's cluster flags (`--context`, `--kubeconfig`, `--as` and so on) to the kubectl and helm commands
// that `kubectl arpeggio` suggests, so that they target the same cluster. Tokens and passwords are left out.
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import type { Why } from '#core/reports/why/why.ts';
import type { Invocation } from './invocation.ts';
import { kubectlFlagsIn } from './cluster-options.ts';

/** The flags and context that identify the cluster of an invocation. */
export interface ClusterTarget extends Pick<Invocation, 'options'> {
  readonly cluster?: Pick<Invocation['cluster'], 'context'>;
}

/** Flags that are not appended: each suggested command has its own namespace, and a token must never be printed. */
const omittedFlags: ReadonlySet<string> = new Set(['namespace', 'token']);

const helmFlagNames: Readonly<Record<string, string | undefined>> = {
  kubeconfig: 'kubeconfig',
  context: 'kube-context',
  server: 'kube-apiserver',
  as: 'kube-as-user',
  'as-group': 'kube-as-group',
  'certificate-authority': 'kube-ca-file',
  'tls-server-name': 'kube-tls-server-name',
  'insecure-skip-tls-verify': 'kube-insecure-skip-tls-verify',
};

/**
 * Makes the suggested commands of an explanation target the cluster of this invocation, even if they are pasted into a
 * terminal with another current context. The flags go last, because kubectl rejects them before the name of a plugin.
 */
export function withClusterFlags<T extends Why>(call: ClusterTarget, why: T): T {
  const { command, others } = why;
  return {
    ...why,
    ...(command === undefined
      ? {}
      : { command: [command, ...clusterFlagsOf(call, command.startsWith('helm '))].join(' ') }),
    ...(others === undefined ? {} : { others: others.map((other) => withClusterFlags(call, other)) }),
  };
}

function clusterFlagsOf({ options, cluster }: ClusterTarget, isHelm: boolean): readonly string[] {
  const typed = kubectlFlagsIn(options);
  const flags: Record<string, unknown> = { ...typed, context: cluster?.context ?? typed.context };
  return Object.entries(flags).flatMap(([name, given]) => {
    const flag = isHelm ? helmFlagNames[name] : name;
    if (flag === undefined || omittedFlags.has(name)) return [];
    if (given === true) return [`--${flag}`];
    const values = [given].flat().filter((value): value is string => typeof value === 'string' && value !== '');
    // Strips credentials, because the server URL may contain a password.
    return values.map((value) => `--${flag}=${shellQuote(name === 'server' ? value.replace(/[^/]*@/, '') : value)}`);
  });
}
