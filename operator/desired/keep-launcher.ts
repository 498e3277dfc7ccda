// Keeps an upgrade of the operator from restarting busy Celery pods. The launcher, the Python program that starts the
// worker, is embedded in the pod's command, so a new one would trigger a rollout. This module keeps the old launcher
// until the pool is idle.
import { canonicalJson } from '#core/base/json-text.ts';
import { compactLauncherProtocol, launcherProtocol } from '#core/celery/launcher-protocol.ts';
import type { Deployment } from '../observed/observed-objects.ts';
import type { DesiredDeployment } from './deployment.ts';
import { digestOf } from './digest.ts';
import type { Launcher } from './runtimes/launcher.ts';

/**
 * An annotation on the Deployments of Celery pools: digests of the pod template without its launcher, and of the
 * launcher.
 */
export const podsAnnotation = 'arpeggio.dev/pods';

/**
 * Returns the desired Deployment with the existing launcher if the pool is working and nothing else has changed. Pods
 * get the new launcher when they are idle or too old for the rules of a queue, or when the pool changes.
 *
 * A launcher that this operator does not recognize is replaced immediately.
 */
export function keepLauncher(
  desired: DesiredDeployment,
  { deployment, isWorking }: { readonly deployment?: Deployment; readonly isWorking: boolean },
): DesiredDeployment {
  const latest = launcherIn(desired);
  if (latest === undefined) return desired;
  const before = isWorking && deployment !== undefined ? launcherIn(deployment) : undefined;
  const isOtherwiseUnchanged =
    before !== undefined && deployment?.metadata.annotations?.[podsAnnotation] === digestsOf(desired, before);
  const chosen = isOtherwiseUnchanged ? before : latest;
  const { metadata, spec } = withLauncher(desired, chosen);
  return { metadata: { ...metadata, annotations: { [podsAnnotation]: digestsOf(desired, chosen) } }, spec };
}

function launcherIn({ spec }: Pick<Deployment, 'spec'>): Launcher | undefined {
  const [container] = spec?.template?.spec?.containers ?? [];
  if (container === undefined) return undefined;
  const words = splitAtLauncher(container.command ?? container.args).launcher;
  const probe = probeOf(container.startupProbe).at(-1);
  return words.length === 0 || probe === undefined ? undefined : { words, probe };
}

function probeOf(probe: { readonly exec?: { readonly command?: readonly string[] } } | undefined): readonly string[] {
  return probe?.exec?.command ?? [];
}

/**
 * The launcher extends from the argument that names its protocol to Celery's first option. It is in `command`, or in
 * `args` if the image's entrypoint runs.
 */
function splitAtLauncher(words: readonly string[] = []): Record<'before' | 'launcher' | 'after', readonly string[]> {
  const start = words.findIndex((word) => word.startsWith(launcherProtocol) || word.endsWith(compactLauncherProtocol));
  if (start < 0) return { before: words, launcher: [], after: [] };
  const option = words.findIndex((word, at) => at > start && word.startsWith('-'));
  const end = option < 0 ? words.length : option;
  return { before: words.slice(0, start), launcher: words.slice(start, end), after: words.slice(end) };
}

function withLauncher({ metadata, spec }: DesiredDeployment, { words, probe }: Launcher): DesiredDeployment {
  const pod = spec.template.spec;
  const [container, ...others] = pod?.containers ?? [];
  if (pod === undefined || container === undefined) return { metadata, spec };
  const field = container.command === undefined ? 'args' : 'command';
  const { before, after } = splitAtLauncher(container[field]);
  const exec = { command: [...probeOf(container.startupProbe).slice(0, -1), probe] };
  const changed = {
    ...container,
    [field]: [...before, ...words, ...after],
    startupProbe: { ...container.startupProbe, exec },
  };
  const template = { ...spec.template, spec: { ...pod, containers: [changed, ...others] } };
  return { metadata, spec: { ...spec, template } };
}

/** Released operators have written this text into Deployments, so the algorithm must not change. */
function digestsOf(desired: DesiredDeployment, { words, probe }: Launcher): string {
  const others = canonicalJson(withLauncher(desired, { words: [''], probe }).spec.template);
  return `${digestOf(others)}.${digestOf(words.join(''))}`;
}
