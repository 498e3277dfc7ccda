/** Reads the launcher of a release's Celery pods, so that a test can start a released Celery worker without a cluster. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launcherFileName, type Launcher } from '#operator/desired/runtimes/launcher.ts';
import { betweenWords } from './celery-deployments.ts';
import type { StoredObject } from './recording.ts';

type ConfigMap = StoredObject & { readonly binaryData: Readonly<Record<string, string>> };

/** The words after `python -c` as a Deployment has them, with each `$` doubled. */
export function recordedLauncherWords(commit: string): readonly string[] {
  return readFileSync(join(import.meta.dirname, commit, 'features', 'launcher.txt'), 'utf8').split(betweenWords);
}

/** Empty for a release that embedded its launcher. `uids` replaces the UIDs of their owners. */
export function recordedConfigMaps(commit: string, uids?: ReadonlyMap<unknown, unknown>): readonly ConfigMap[] {
  const path = join(import.meta.dirname, commit, 'features', 'config-maps.json');
  if (!existsSync(path)) return [];
  return JSON.parse(readFileSync(path, 'utf8'), (_, value: unknown) => uids?.get(value) ?? value) as ConfigMap[];
}

/** The launcher's file with this digest. Empty if no ConfigMap has it. */
export function launcherFileIn(configMaps: readonly StoredObject[], digest = ''): Buffer {
  const configMap = configMaps.find(({ metadata }) => metadata.name.endsWith(digest.slice(0, 16)));
  return Buffer.from((configMap as ConfigMap | undefined)?.binaryData[launcherFileName] ?? '', 'base64');
}

/** For the option `launcher` of `startLaunched`. */
export function releasedLauncher(commit: string): Pick<Launcher, 'words'> & Partial<Launcher> {
  const words = recordedLauncherWords(commit).map((word) => word.replaceAll('$$', '$'));
  const file = launcherFileIn(recordedConfigMaps(commit));
  return { words, mounted: { words, digest: words.at(-1) ?? '', file: () => file } };
}
