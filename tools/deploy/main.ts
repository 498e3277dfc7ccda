// `npm run deploy`: installs Arpeggio from this clone into the user's cluster. It checks all prerequisites, prints the
// plan, deploys, and prints the next steps. With `--check` it stops after the plan.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CommanderError } from 'commander';
import { formatCommandError } from '#cli/kubectl/format-error.ts';
import { readClientSettings } from '#cli/kubectl/read-client-settings.ts';
import { version } from '#cli/version.ts';
import { errorText } from '#core/base/error-text.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { exitOnSignals } from '../../scripts/command.ts';
import { connectedNamespacesIn } from './chart-plan.ts';
import { deploy } from './deploy.ts';
import { LOCAL_REPOSITORY } from './local-images.ts';
import { preflight, type DeployPlan } from './preflight.ts';
import { parseDeployRequest, type DeployRequest } from './request.ts';

function formatPlan(
  { registry = LOCAL_REPOSITORY, release, namespace, redis }: DeployRequest,
  plan: DeployPlan,
): string {
  const { architectures, chart, helm, local, pluginFolder } = plan;
  const how = chart.isUpgrade ? 'is upgraded and keeps its values' : 'is new';
  const appImages = local?.appImages.map(({ name }) => name).join(', ');
  return [
    `Images:     ${registry}/operator and ${registry}/worker, ${version()} for ${architectures.join(' and ')}`,
    local && `            loaded into ${local.loader.target}${appImages ? `, with ${appImages}` : ''}`,
    `Release:    ${release} in namespace ${namespace} ${how} (Helm ${helm.version})`,
    chart.customWorkerImage && `            workerImage stays ${chart.customWorkerImage}`,
    redis && `Redis:      for trying out, with a connection in ${redis.join(', ')}`,
    pluginFolder && `Plugin:     in ${pluginFolder}`,
  ]
    .filter(Boolean)
    .join('\n');
}

async function nextSteps(request: DeployRequest, { chart, cluster, local }: DeployPlan): Promise<string> {
  const { registry = LOCAL_REPOSITORY, redis, context, kubeconfig } = request;
  const image = local?.appImages[0]?.name ?? 'IMAGE';
  const [namespace, ...otherNamespaces] = redis ?? connectedNamespacesIn(chart.objects);
  const flags = Object.entries({ context, kubeconfig }).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}=${shellQuote(value)}`],
  );
  const kubectl = (args: string): string => ['kubectl', args, ...flags].join(' ');
  const clients =
    namespace === undefined
      ? ['A namespace needs a connection to a Redis first: docs/operate/connections.md']
      : await readClientSettings(cluster.client, { namespace, name: 'arpeggio' }, kubectl);
  return [
    '\nThe operator runs. docs/start/installing.md leads to a first result.',
    `  A Celery app:      ${kubectl(`arpeggio init ${image} --app APP --apply -n ${namespace ?? 'NAMESPACE'}`)}`,
    `  TypeScript tasks:  build your image FROM ${registry}/worker:${version()}\n`,
    ...clients,
    ...(otherNamespaces.length > 0
      ? [`  For ${otherNamespaces.join(', ')}, write that name in place of ${namespace}.`]
      : []),
  ].join('\n');
}

async function main(): Promise<void> {
  // npm runs this in the root of the clone, but the user's paths are relative to where the command was typed.
  process.chdir(process.env['INIT_CWD'] ?? '.');
  const request = parseDeployRequest(process.argv.slice(2));
  const plan = await preflight(request, console.log);
  console.log(formatPlan(request, plan));
  if (request.check) console.log('Nothing is missing.');
  else await runDeployment(request, plan);
}

async function runDeployment(request: DeployRequest, plan: DeployPlan): Promise<void> {
  const scratch = mkdtempSync(join(tmpdir(), 'arpeggio-deploy-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true, maxRetries: 3 }));
  try {
    await deploy(request, plan, scratch);
  } catch (error) {
    const advice = 'What was done stays. Run the command again when that is fixed.';
    throw new Error(`${formatCommandError(error) ?? errorText(error)}\n${advice}`, { cause: error });
  }
  console.log(await nextSteps(request, plan));
}

exitOnSignals();
try {
  await main();
} catch (error) {
  if (!(error instanceof CommanderError)) console.error(`✘ ${errorText(error)}`);
  process.exitCode = error instanceof CommanderError ? error.exitCode : 1;
}
// Exit explicitly: connections to the cluster are open, and after a failure the plugin's build may still be running.
process.exit();
