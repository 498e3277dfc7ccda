import { betweenWords, launcherOf, recordApplied, withLauncher, type CeleryDeployment } from './celery-deployments.ts';
import { databases } from './connection-lab.ts';
import { namespace } from './connections.ts';
import { canvasIds, celeryConnections, openFeatureLab, type FeatureLab } from './feature-lab.ts';
import * as stages from './feature-stages.ts';
import { readPostgres, runSql } from './postgres-text.ts';
import { readRabbit, startVirtualHost } from './rabbit-text.ts';
import { readLauncherConfigMaps, readObjects } from './read-objects.ts';
import { jsonFile, writeRecording } from './recording.ts';
import { readRedis } from './redis-text.ts';
import { partsOf, type ReleasedParts } from './released-parts.ts';
import { shownByDataApi } from './shown-by-data-api.ts';
import { readValues } from './value-files.ts';

/** Records what the programs in `checkout` store for the features that 0.1.0 did not have. */
export async function recordFeatures(commit: string, checkout: string): Promise<void> {
  const parts = await partsOf(checkout);
  const rabbit = await startVirtualHost();
  const lab = await openFeatureLab(await parts.openWorkflowLab(namespace, { plain: true }), rabbit);
  try {
    const applied = recordApplied();
    await reachStages(lab, parts);
    await write(lab, { parts, applied, folder: `${commit}/features`, checkout });
  } finally {
    await Promise.all([lab.stop(), rabbit.stop()]);
  }
}

async function reachStages(lab: FeatureLab, parts: ReleasedParts): Promise<void> {
  const environment = { ARPEGGIO_HISTORY_POSTGRES: lab.postgresUrl };
  const operator = await parts.startTestOperator(lab.chart, { environment });
  try {
    await stages.history(lab);
    await Promise.all([stages.deadLetters(lab), stages.largeValues(lab, 'bucket'), stages.largeValues(lab, 'volume')]);
    // These leave dead workers behind, whose tasks the operator would return after a minute.
    const pools = celeryConnections.map((name) => stages.celeryPool(lab, name));
    await Promise.all([stages.limits(lab), stages.rabbitMessages(lab), ...pools]);
  } finally {
    await operator.stop();
  }
  for (const name of celeryConnections) await stages.sendCanvas(lab, name, canvasIds[name].waiting);
  await runSql(lab.postgresUrl, 'ALTER TABLE arpeggio_past_runs DROP CONSTRAINT refusing');
}

interface Writing {
  readonly parts: ReleasedParts;
  readonly applied: ReadonlyMap<string, CeleryDeployment>;
  readonly folder: string;
  readonly checkout: string;
}

async function write(lab: FeatureLab, { parts, applied, ...place }: Writing): Promise<void> {
  const dataApi = await parts.startTestDataApi(lab.cluster, '127.7.3.3');
  const shown = {
    deadletters: await shownByDataApi(lab, 'deadletters'),
    pastworkflows: await shownByDataApi(lab, 'pastworkflows'),
  };
  await dataApi.stop();
  // All Celery pools have the same launcher, so it is written once.
  const [launcher = []] = [...applied.values()].map(launcherOf);
  const objects = (await readObjects(lab.cluster.api)).map((object) => {
    const celery = object.kind === 'Deployment' ? applied.get(object.metadata.name) : undefined;
    return celery === undefined ? object : withLauncher(celery, ['launcher.txt']);
  });
  const configMaps = await readLauncherConfigMaps(lab.cluster.api);
  const commands = await readRedis(lab.redis.url, Object.values(databases));
  writeRecording(
    place,
    { commands, objects },
    {
      'launcher.txt': launcher.join(betweenWords),
      'config-maps.json': jsonFile(configMaps),
      'rabbitmq.json': jsonFile(await readRabbit(lab.rabbit)),
      'postgres.sql': await readPostgres(lab.postgresUrl),
      'values.json': jsonFile(await readValues(lab)),
      'shown.json': jsonFile(shown),
    },
  );
}
