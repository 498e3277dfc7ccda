// Shell completion for `kubectl arpeggio`: suggests subcommands, options, and the names of objects in the cluster.
import { Command } from 'commander';
import type { KubectlFlags } from '#io/kube/kubeconfig/choose-context.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Terminal } from '../show/terminal.ts';
import { clusterOptions, toCommanderSyntax, kubectlFlagsIn } from './cluster-options.ts';
import { openCluster } from './cluster.ts';
import { kinds } from './find-objects.ts';
import { subcommands } from './subcommands.ts';

/**
 * kubectl runs the executable `kubectl_complete-arpeggio` from the PATH with the words typed so far, and offers what it
 * prints.
 */
export const completionScript = `#!/bin/sh
# Save it as kubectl_complete-arpeggio in a folder of the PATH, and make it executable.
exec kubectl-arpeggio __complete "$@"
`;

/** The completion directive that stops the shell from suggesting file names. */
const noFiles = ':4';
const allowFiles = ':0';
const listTimeoutMs = 3_000;

/** Prints the completions of the last word, one per line with its description. */
export async function complete(program: Command, words: readonly string[], terminal: Terminal): Promise<void> {
  const before = words.slice(0, -1);
  const last = words.at(-1) ?? '';
  const named = before.find((word) => subcommands.some(({ usage }) => usage.split(' ')[0] === word));
  const subcommand = subcommands.find(({ usage }) => usage.split(' ')[0] === named);
  const candidates = last.startsWith('-')
    ? optionsOf(program, named)
    : subcommand === undefined
      ? subcommands.map(({ usage, summary }) => `${usage.split(' ')[0] ?? ''}\t${summary}`)
      : await namesOf(subcommand.names, before);
  const shown = candidates.filter((candidate) => candidate.startsWith(last));
  terminal.out([...shown, named === 'submit' ? allowFiles : noFiles, ''].join('\n'));
}

function optionsOf(program: Command, name: string | undefined): readonly string[] {
  const command = program.commands.find((each) => each.name() === name);
  return [...(command?.options ?? []), ...program.options].map(
    ({ long, short, description }) => `${long ?? short ?? ''}\t${description}`,
  );
}

/** Lists the names of objects. Returns none if the cluster fails or is slow, so that completion never hangs. */
async function namesOf(kind: keyof typeof kinds | undefined, before: readonly string[]): Promise<readonly string[]> {
  if (kind === undefined) return [];
  try {
    const signal = AbortSignal.timeout(listTimeoutMs);
    const { client, namespace } = openCluster(flagsIn(before), { signal, hasTerminal: false });
    const found = await listObjects<KubeObject>(client, { resource: kinds[kind], namespace }, signal);
    await client.close();
    return found.objects.map(({ metadata }) => metadata.name);
  } catch {
    return [];
  }
}

/** Throws if the last word is an option that still lacks its value. */
function flagsIn(words: readonly string[]): KubectlFlags {
  const reader = new Command().exitOverride().configureOutput({ writeErr: () => undefined });
  for (const option of clusterOptions) reader.addOption(option);
  reader.parseOptions([...toCommanderSyntax(words)]);
  return kubectlFlagsIn(reader.opts());
}
