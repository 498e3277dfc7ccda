import { createHash } from 'node:crypto';
import { canonicalJson } from '#core/base/json-text.ts';
import { launcherProtocol } from '#core/celery/launcher-terms.ts';
import type { Deployment } from '../observed/observed-objects.ts';
import type { DesiredDeployment } from './deployment.ts';
import type { Launcher } from './runtimes/launcher.ts';

/** On Deployments of Celery pools: digests of the pods without their launcher, and of the launcher. */
export const podsAnnotation = 'arpeggio.dev/pods';

/**
 * Keeps the launcher of existing Celery pods while they work. A new release of the operator often brings a new launcher,
 * and nothing else that would replace the pods. They get it when they are idle, or when the pool changes.
 *
 * A launcher that this operator does not understand is replaced at once.
 */
export function keepLauncher(
  desired: DesiredDeployment,
  { deployment, isWorking }: { readonly deployment?: Deployment; readonly isWorking: boolean },
): DesiredDeployment {
  const own = launcherIn(desired);
  if (own === undefined) return desired;
  const before = isWorking && deployment !== undefined ? launcherIn(deployment) : undefined;
  const isSameElse =
    before !== undefined && deployment?.metadata.annotations?.[podsAnnotation] === digestsOf(desired, before);
  const chosen = isSameElse ? before : own;
  const { metadata, spec } = withLauncher(desired, chosen);
  return { metadata: { ...metadata, annotations: { [podsAnnotation]: digestsOf(desired, chosen) } }, spec };
}

function launcherIn({ spec }: Pick<Deployment, 'spec'>): Launcher | undefined {
  const { command = [], startupProbe } = spec?.template?.spec?.containers?.[0] ?? {};
  return launcherOf(command, startupProbe?.exec?.command);
}

/** The launcher is the end of the command, from the word that names its protocol. */
function launcherOf(command: readonly string[], probeCommand: readonly string[] = []): Launcher | undefined {
  const [start, probe] = [startOfLauncher(command), probeCommand.at(-1)];
  return start < 0 || probe === undefined ? undefined : { words: command.slice(start), probe };
}

function startOfLauncher(command: readonly string[]): number {
  return command.findLastIndex((word) => word.startsWith(launcherProtocol));
}

function withLauncher({ metadata, spec }: DesiredDeployment, { words, probe }: Launcher): DesiredDeployment {
  const pod = spec.template.spec;
  const [container, ...others] = pod?.containers ?? [];
  if (pod === undefined || container === undefined) return { metadata, spec };
  const { command = [], startupProbe } = container;
  const changed = {
    ...container,
    command: [...command.slice(0, startOfLauncher(command)), ...words],
    startupProbe: { ...startupProbe, exec: { command: [...(startupProbe?.exec?.command ?? []).slice(0, -1), probe] } },
  };
  return {
    metadata,
    spec: { ...spec, template: { ...spec.template, spec: { ...pod, containers: [changed, ...others] } } },
  };
}

/** Released operators have written this text into Deployments, so the way to compute it must stay. */
function digestsOf(desired: DesiredDeployment, { words, probe }: Launcher): string {
  const others = canonicalJson(withLauncher(desired, { words: [''], probe }).spec.template);
  return `${digestOf(others)}.${digestOf(words.join(''))}`;
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
