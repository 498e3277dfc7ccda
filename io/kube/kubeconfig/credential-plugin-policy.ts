// Enforces `credentialPluginPolicy` of the user's kuberc file, so that we never run a credential plugin that kubectl
// would refuse.
import { existsSync } from 'node:fs';
import { delimiter, join, normalize, sep } from 'node:path';
import { z } from 'zod';
import { KubeconfigError } from './kubeconfig-error.ts';
import { inKubeFolder } from './merge-files.ts';
import { readYamlFile } from './yaml-file.ts';

const kuberc = z.object({
  credentialPluginPolicy: z.enum(['', 'AllowAll', 'DenyAll', 'Allowlist']).nullish(),
  credentialPluginAllowlist: z.array(z.object({ command: z.string(), name: z.string() }).partial()).nullish(),
});

/** Throws `KubeconfigError` if the policy forbids this command. */
export function checkCredentialPluginPolicy(command: string, env: NodeJS.ProcessEnv): void {
  if (env['KUBERC'] === 'off') return;
  const path = [env['KUBERC']].find(Boolean) ?? inKubeFolder('kuberc', env);
  const { credentialPluginPolicy: policy, credentialPluginAllowlist: list } =
    readYamlFile(path, 'kuberc', kuberc) ?? {};
  if (policy !== 'DenyAll' && policy !== 'Allowlist') return;
  const allowed = (list ?? []).map((entry) => programPath(entry.command ?? entry.name ?? '', env));
  if (policy === 'Allowlist' && allowed.includes(programPath(command, env))) return;
  throw new KubeconfigError(
    `the credential plugin ${command} is not allowed to run: ${path} has credentialPluginPolicy ${policy}`,
  );
}

function programPath(command: string, env: NodeJS.ProcessEnv): string {
  if (command.includes(sep)) return normalize(command);
  const candidates = (env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, command));
  return candidates.find((candidate) => existsSync(candidate)) ?? command;
}
