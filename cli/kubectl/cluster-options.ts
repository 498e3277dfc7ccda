// Declares kubectl's connection flags (`--namespace`, `--context`, `--kubeconfig`, `--as` and so on), so that `kubectl
// arpeggio` accepts them as kubectl does.
import { Option, type OptionValues } from 'commander';
import type { KubectlFlags } from '#io/kube/kubeconfig/choose-context.ts';

export const collectRepeated = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

/** The rarely used flags of kubectl. The help only lists their names, in one line. */
const rareOptions = [
  new Option('--cluster <name>', 'the cluster of the kubeconfig'),
  new Option('--user <name>', 'the user of the kubeconfig'),
  new Option('-s, --server <url>', 'the API server'),
  new Option('--tls-server-name <name>', "the name in the server's certificate"),
  new Option('--certificate-authority <path>', "the authority of the server's certificate"),
  new Option('--insecure-skip-tls-verify', "do not check the server's certificate"),
  new Option('--token <token>', 'a bearer token'),
  new Option('--client-certificate <path>', 'a client certificate'),
  new Option('--client-key <path>', 'the key of the client certificate'),
  new Option('--as <user>', 'the user to impersonate'),
  new Option('--as-uid <uid>', 'the UID to impersonate'),
  new Option('--as-group <group>', 'a group to impersonate; may be repeated').argParser(collectRepeated),
  new Option('--as-user-extra <key=value>', 'an extra to impersonate; may be repeated').argParser(collectRepeated),
].map((option) => option.hideHelp());

/** The flags of kubectl that select the cluster, namespace and user. */
export const clusterOptions: readonly Option[] = [
  new Option('-n, --namespace <name>', "the namespace; default: the context's namespace"),
  new Option('--context <name>', 'the kubeconfig context to use'),
  new Option('--kubeconfig <path>', 'the kubeconfig; default: KUBECONFIG or ~/.kube/config'),
  ...rareOptions,
];

export const rareOptionsHelp = `\nAlso as in kubectl: ${rareOptions.map(({ long }) => long).join(' ')}`;

export function kubectlFlagsIn(values: OptionValues): KubectlFlags {
  return Object.fromEntries(clusterOptions.map((option) => [option.name(), values[option.attributeName()]]));
}

/**
 * Rewrites syntax that kubectl accepts and commander does not: `-n=ml`, and a boolean flag with `=true` or `=false`.
 */
export function toCommanderSyntax(words: readonly string[]): readonly string[] {
  return words.flatMap((word) => {
    if (word === '--insecure-skip-tls-verify=false') return [];
    if (word === '--insecure-skip-tls-verify=true') return ['--insecure-skip-tls-verify'];
    return /^(-[ns])=(.*)$/.exec(word)?.slice(1) ?? [word];
  });
}
