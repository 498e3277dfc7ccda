// Runs the exec credential plugin of a kubeconfig user, as kubectl does, and parses the token or client certificate
// from the ExecCredential that it prints.
import { existsSync } from 'node:fs';
import { delimiter, join, normalize, sep } from 'node:path';
import { z } from 'zod';
import { errorText } from '#core/base/error-text.ts';
import { KubeconfigError } from './kubeconfig-error.ts';
import type { ClusterEntry, ExecEntry } from './kubeconfig-file.ts';
import { runLoginProgram, type Login, type LoginContext } from './login.ts';
import { inKubeFolder } from './merge-files.ts';
import { pemOf } from './pem.ts';
import { parseAsKubectl, readYamlFile } from './yaml-file.ts';

const kuberc = z.object({
  credentialPluginPolicy: z.enum(['', 'AllowAll', 'DenyAll', 'Allowlist']).nullish(),
  credentialPluginAllowlist: z.array(z.object({ command: z.string(), name: z.string() }).partial()).nullish(),
});

const execCredentialSchema = z.object({
  apiVersion: z.string(),
  status: z.object({
    token: z.string().nullish(),
    clientCertificateData: z.string().nullish(),
    clientKeyData: z.string().nullish(),
    expirationTimestamp: z.iso.datetime({ offset: true }).nullish(),
  }),
});

/** Runs the plugin that a user's `exec` names, by the `client.authentication.k8s.io` protocol. */
export async function execLogin(exec: ExecEntry, cluster: ClusterEntry, context: LoginContext): Promise<Login> {
  const { command = '', args = [], interactiveMode, installHint } = exec;
  const pluginError = (why: string): Error => new KubeconfigError(`the credential plugin ${command} ${why}`);
  checkCredentialPluginPolicy(command, context.env);
  const hasTerminal = context.hasTerminal === true && interactiveMode !== 'Never';
  if (interactiveMode === 'Always' && !hasTerminal)
    throw pluginError('has interactiveMode Always, and stdin is not a terminal');
  const env = { ...context.env, ...(await environmentOf(exec, cluster, hasTerminal)) };
  const { failure, output } = await runLoginProgram(command, args, { ...context, env, hasTerminal }).catch(
    (error: unknown) => {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw pluginError(`did not run: ${errorText(error)}`);
      throw pluginError(`is not installed. ${installHint ?? 'Install it, or correct exec.command in the kubeconfig'}`);
    },
  );
  if (failure !== undefined) throw pluginError(`failed with ${failure}`);
  return parseExecCredential(output, exec, pluginError);
}

async function environmentOf(exec: ExecEntry, cluster: ClusterEntry, interactive: boolean): Promise<NodeJS.ProcessEnv> {
  const spec = { ...(exec.provideClusterInfo === true ? { cluster: await clusterInfo(cluster) } : {}), interactive };
  return {
    ...Object.fromEntries((exec.env ?? []).map(({ name = '', value = '' }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ kind: 'ExecCredential', apiVersion: exec.apiVersion, spec }),
  };
}

async function clusterInfo(cluster: ClusterEntry): Promise<object> {
  const { extensions = [], 'certificate-authority': _file, ...clusterInfo } = cluster;
  const authority = await pemOf(cluster, 'certificate-authority');
  return {
    ...clusterInfo,
    'certificate-authority-data': authority === undefined ? undefined : Buffer.from(authority).toString('base64'),
    config: extensions.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension ?? null,
  };
}

/** No error message quotes the output, which may contain a token. */
function parseExecCredential(output: string, { apiVersion }: ExecEntry, pluginError: (why: string) => Error): Login {
  const credential = execCredentialSchema.safeParse(tryParseDocument(output)).data;
  if (credential === undefined) throw pluginError('printed no ExecCredential with a status, in JSON or YAML');
  if (credential.apiVersion !== apiVersion)
    throw pluginError(
      `returned apiVersion ${credential.apiVersion}; set exec.apiVersion in the kubeconfig to that value`,
    );
  const { token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp } = credential.status;
  const expiresAtMs = expirationTimestamp ? Date.parse(expirationTimestamp) : Infinity;
  if (cert && key) return { token: token ?? undefined, certificate: { cert, key }, expiresAtMs };
  if (!token || [cert, key].some(Boolean))
    throw pluginError('must return a token, or a certificate together with its key');
  return { token, expiresAtMs };
}

function tryParseDocument(output: string): unknown {
  try {
    return parseAsKubectl(output);
  } catch {
    return undefined;
  }
}

/**
 * Enforces `credentialPluginPolicy` of the user's kuberc file, so that we never run a credential plugin that kubectl
 * would refuse. Throws `KubeconfigError` if the policy forbids this command.
 */
function checkCredentialPluginPolicy(command: string, env: NodeJS.ProcessEnv): void {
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
