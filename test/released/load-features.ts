import { forPod, withLauncher, type CeleryDeployment } from './celery-deployments.ts';
import { forVirtualHost } from './connection-lab.ts';
import { celeryConnections, type FeatureLab } from './feature-lab.ts';
import { loadState } from './load-state.ts';
import { runSql } from './postgres-text.ts';
import { writeRabbit, type RabbitContents } from './rabbit-text.ts';
import { readRecording } from './recording.ts';
import { recordedLauncherWords } from './released-launcher.ts';
import { writeValues, type ValueFiles } from './value-files.ts';

export interface LoadedFeatures {
  /** The words after `python -c`. */
  readonly launcher: readonly string[];
  /** What the released data API showed. */
  readonly shown: Readonly<Record<'deadletters' | 'pastworkflows', readonly object[]>>;
}

/** Writes the folder `features` of a release into the servers of the lab. */
export async function loadFeatures(lab: FeatureLab, commit: string): Promise<LoadedFeatures> {
  const { commands, objects, read } = readRecording(`${commit}/features`);
  const recorded = recordedLauncherWords(commit);
  // Without the comment, an operator whose own launcher has not changed since would have nothing to keep or to replace.
  const launcher = recorded.with(0, `${recorded[0]}\n# released\n`);
  const state = {
    commands: forVirtualHost(lab, commands),
    objects: objects.map((object) => {
      const { kind, metadata } = object;
      const isCelery = kind === 'Deployment' && celeryConnections.some((name) => name === metadata.name);
      const secret = isCelery ? lab.secrets.get(metadata.name) : undefined;
      if (secret === undefined) return object;
      return forPod(withLauncher(object as CeleryDeployment, recorded), { secret, launcher });
    }),
  };
  await loadState(state, { redisUrl: lab.redis.url, cluster: lab.cluster });
  await writeRabbit(lab.rabbit, JSON.parse(read('rabbitmq.json')) as RabbitContents);
  await runSql(lab.postgresUrl, read('postgres.sql'));
  await writeValues(lab, JSON.parse(read('values.json')) as ValueFiles);
  return { launcher, shown: JSON.parse(read('shown.json')) as LoadedFeatures['shown'] };
}
