// Implements `kubectl arpeggio init --apply`: creates the generated TaskQueues and WorkerPools in the cluster, and
// prints the next steps. It never overwrites an object that it did not create for the same pool.
import { plainLine } from '#core/base/plain-text.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { applyObject } from '#io/kube/apply.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources, type Resource } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { parseManifests } from '../../manifest/parse-manifests.ts';
import { readConnectionSecret } from '../connection-secret.ts';
import type { Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { readClientSettings } from '../read-client-settings.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { appManifests, withoutSchedule } from './app-manifests.ts';
import type { InitOptions } from './init-options.ts';
import { keepValuesOf, type InspectedApp } from './pool-sections.ts';

/**
 * Marks the objects that `--apply` created. Its value is the name of the pool, and `--apply` changes only objects with
 * the same value.
 */
const initLabel = 'arpeggio.dev/init';
const shownTasks = 5;

/**
 * Checks up front that Arpeggio is installed and the connection Secret exists, so that no image is pulled and run in
 * vain, and a forgotten `-n` creates no objects. Throws `KubeError`.
 */
export async function assertCanApply({ cluster }: Invocation, { connection }: InitOptions): Promise<void> {
  const { client, namespace } = cluster;
  await client.call({ method: 'GET', path: '/apis/arpeggio.dev/v1alpha1' });
  if ((await readConnectionSecret(cluster, connection)).is !== 'Absent') return;
  throw new Unusable(
    `nothing was applied: namespace ${namespace} has no connection (the Secret ${connection}); select a ` +
      'namespace that has one with -n, or create one: docs/operate/connections.md',
  );
}

/** Does not start beat: the app's existing beat may still be running, and each entry would be sent twice. */
export async function applyApp(call: Invocation, found: InspectedApp, options: InitOptions): Promise<number> {
  const { client, namespace } = call.cluster;
  const text = appManifests(withoutSchedule(found), { ...options, namespace, isApplied: true });
  const objects = parseManifests({ name: 'init', text }).manifests.map(({ value }) => {
    const object = value as KubeObject;
    return { ...object, metadata: { ...object.metadata, namespace, labels: { [initLabel]: options.name } } };
  });
  await assertNoConflicts(call, objects, options.name);
  for (const object of objects) {
    await applyObject(client, resourceOf(object), object);
    call.terminal.out(`${titleOf(object)} applied\n`);
  }
  // The comments above the first object are about the app as a whole.
  call.terminal.err(text.slice(0, text.search(/^apiVersion:/m)));
  const kubectl = (args: string): string =>
    withClusterFlags(call, { sentence: '', command: `kubectl ${args}` }).command;
  const hasOwnResultStore = keepValuesOf(found).includes('ResultBackend');
  const clients = await readClientSettings(client, { namespace, name: options.connection, hasOwnResultStore }, kubectl);
  for (const line of [...clients, ...nextSteps(call, found)]) call.terminal.err(`${plainLine(line)}\n`);
  return pluginExitCodes.Succeeded;
}

async function assertNoConflicts({ cluster }: Invocation, objects: readonly KubeObject[], pool: string): Promise<void> {
  const { client, namespace } = cluster;
  const conflicts: string[] = [];
  for (const object of objects) {
    const existing = await readObject(client, resourceOf(object), { namespace, name: object.metadata.name });
    if (existing !== undefined && existing.metadata.labels?.[initLabel] !== pool) conflicts.push(titleOf(object));
  }
  if (conflicts.length === 0) return;
  throw new Unusable(
    `nothing was applied: namespace ${namespace} already has ${conflicts.join(', ')}, which init --apply did ` +
      `not create for pool ${pool}; select another namespace with -n, or omit --apply and edit the printed ` +
      'manifests',
  );
}

function nextSteps(call: Invocation, { app }: InspectedApp): readonly string[] {
  const names = Object.keys(app.tasks).filter((name) => !name.startsWith('celery.'));
  const more = names.length > shownTasks ? ` and ${names.length - shownTasks} more` : '';
  const { words, hint } = sampleCallText(
    app.sampleCall ?? { task: names[0] ?? '', parameters: [], args: [], kwargs: {} },
  );
  const { sentence, command } = withClusterFlags(call, {
    sentence: `The app has the tasks ${names.slice(0, shownTasks).join(', ')}${more}.${hint}`,
    command: `kubectl arpeggio call ${words} -n ${call.cluster.namespace}`,
  });
  return [
    ...(app.hasSchedule ? ['NOTE: the app has a Celery beat schedule, but this pool does not run beat.'] : []),
    'Without --apply, init prints these objects, with comments on the settings that you may want to change.',
    ...(names.length === 0 ? ['NOTE: the app has no tasks; check --app.'] : [sentence, `Try: ${command}`]),
  ];
}

function sampleCallText({ task, parameters, args, kwargs }: NonNullable<InspectedApp['app']['sampleCall']>) {
  const named = Object.keys(kwargs).length === 0 ? [] : ['--kwargs', JSON.stringify(kwargs)];
  return {
    words: [task, '--args', JSON.stringify(args), ...named].map(shellQuote).join(' '),
    hint:
      parameters.length === 0
        ? ''
        : ` ${task} requires ${parameters.join(', ')}: replace the sample values with your own.`,
  };
}

function resourceOf({ kind }: KubeObject): Resource {
  return kind === 'WorkerPool' ? resources.workerPools : resources.taskQueues;
}

function titleOf(object: KubeObject): string {
  return `${resourceOf(object).kind} ${object.metadata.name}`;
}
