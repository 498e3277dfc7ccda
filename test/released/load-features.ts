import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { forSecret, withLauncher, type CeleryDeployment } from './celery-deployments.ts';
import { celeryConnections, virtualHost, type FeatureLab } from './feature-lab.ts';
import { loadState } from './load-state.ts';
import { runSql } from './postgres-text.ts';
import { writeRabbit, type RabbitContents } from './rabbit-text.ts';
import { readRecording } from './recording.ts';
import { writeValues, type ValueFiles } from './value-files.ts';

export interface LoadedFeatures {
  readonly launcher: string;
  /** What the released data API showed. */
  readonly shown: Readonly<Record<'deadletters' | 'pastworkflows', readonly object[]>>;
}

/** Writes the folder `features` of a release into the servers of the lab. */
export async function loadFeatures(lab: FeatureLab, commit: string): Promise<LoadedFeatures> {
  const { commands, objects, read } = readRecording(`${commit}/features`);
  const launcher = readFileSync(join(import.meta.dirname, commit, 'features', 'launcher.txt'), 'utf8');
  const books = `arp:amqp:${new URL(lab.rabbit.url).pathname.slice(1)}:`;
  const state = {
    commands: commands.map((words) => words.map((word) => word.replaceAll(`arp:amqp:${virtualHost}:`, books))),
    objects: objects.map((object) => {
      const { kind, metadata } = object;
      const isCelery = kind === 'Deployment' && celeryConnections.some((name) => name === metadata.name);
      const secret = isCelery ? lab.secrets.get(metadata.name) : undefined;
      return secret === undefined ? object : forSecret(withLauncher(object as CeleryDeployment, launcher), secret);
    }),
  };
  await loadState(state, { redisUrl: lab.redis.url, cluster: lab.cluster });
  await writeRabbit(lab.rabbit, JSON.parse(read('rabbitmq.json')) as RabbitContents);
  await runSql(lab.postgresUrl, read('postgres.sql'));
  await writeValues(lab, JSON.parse(read('values.json')) as ValueFiles);
  return { launcher, shown: JSON.parse(read('shown.json')) as LoadedFeatures['shown'] };
}
