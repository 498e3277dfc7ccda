import { forPod, withLauncher, type CeleryDeployment } from './celery-deployments.ts';
import { forVirtualHost, type ConnectionLab } from './connection-lab.ts';
import { celeryConnections, type FeatureLab } from './feature-lab.ts';
import { loadState } from './load-state.ts';
import { runSql } from './postgres-text.ts';
import { writeRabbit, type RabbitContents } from './rabbit-text.ts';
import { readRecording, type StoredObject } from './recording.ts';
import { recordedConfigMaps, recordedLauncherWords } from './released-launcher.ts';
import { lastRelease } from './releases.ts';
import { writeValues, type ValueFiles } from './value-files.ts';

export interface LoadedFeatures {
  /** The words after `python -c`. */
  readonly launcher: readonly string[];
  /** What the released data API showed. */
  readonly shown: Readonly<Record<'deadletters' | 'pastworkflows', readonly object[]>>;
}

function namesakeIn(objects: readonly StoredObject[], { kind, metadata }: StoredObject): StoredObject | undefined {
  return objects.find((each) => each.kind === kind && each.metadata.name === metadata.name);
}

/** The objects in the folder `features` of a release, with the Celery Deployments and the launcher of `podsCommit`. */
export function recordedObjects(
  lab: ConnectionLab,
  commit: string,
  podsCommit: string,
): Pick<LoadedFeatures, 'launcher'> & { readonly objects: readonly StoredObject[] } {
  const stored = readRecording(`${commit}/features`).objects;
  const ofPods = readRecording(`${podsCommit}/features`).objects;
  const uids = new Map(ofPods.map((object) => [object.metadata.uid, namesakeIn(stored, object)?.metadata.uid]));
  const recorded = recordedLauncherWords(podsCommit);
  // Without the comment, an operator whose own launcher has not changed since would have nothing to keep or to replace.
  const launcher = recorded.with(0, `${recorded[0]}\n# released\n`);
  const objects = [...stored, ...recordedConfigMaps(podsCommit, uids)].map((object) => {
    const { kind, metadata } = object;
    const isCelery = kind === 'Deployment' && celeryConnections.some((name) => name === metadata.name);
    const secret = isCelery ? lab.secrets.get(metadata.name) : undefined;
    if (secret === undefined) return object;
    return forPod(withLauncher(namesakeIn(ofPods, object) as CeleryDeployment, recorded), { secret, launcher, uids });
  });
  return { objects, launcher };
}

/** Writes the folder `features` of a release into the servers of the lab, with the Celery pods of the last release. */
export async function loadFeatures(lab: FeatureLab, commit: string): Promise<LoadedFeatures> {
  const { commands, read } = readRecording(`${commit}/features`);
  const { objects, launcher } = recordedObjects(lab, commit, lastRelease.commit);
  const state = { commands: forVirtualHost(lab, commands), objects };
  await loadState(state, { redisUrl: lab.redis.url, cluster: lab.cluster });
  await writeRabbit(lab.rabbit, JSON.parse(read('rabbitmq.json')) as RabbitContents);
  await runSql(lab.postgresUrl, read('postgres.sql'));
  await writeValues(lab, JSON.parse(read('values.json')) as ValueFiles);
  return { launcher, shown: JSON.parse(read('shown.json')) as LoadedFeatures['shown'] };
}
