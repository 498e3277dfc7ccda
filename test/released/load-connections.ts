/** Writes a recording of `record-connections.ts` into the servers of a lab. */
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { LeaseObject } from '#io/kube/lease-object.ts';
import { forVirtualHost, type ConnectionLab } from './connection-lab.ts';
import { loadState } from './load-state.ts';
import { writeRabbit, type RabbitContents } from './rabbit-text.ts';
import { readRecording } from './recording.ts';
import type { AllShown } from './shown-by-data-api.ts';
import { writeVolume, type Files } from './value-files.ts';

interface Kinds {
  readonly Workflow: Workflow;
  readonly CronWorkflow: CronWorkflow;
  readonly WorkerPool: WorkerPool;
  readonly Lease: LeaseObject;
}

export interface LoadedConnections {
  /** What the released data API showed. */
  readonly shown: AllShown;
  /** The recorded object of this kind and name. */
  objectOf<Kind extends keyof Kinds>(kind: Kind, name: string): Kinds[Kind];
}

/** `folder` and `stepSeconds` are those of `readRecording`. */
export async function loadConnections(
  lab: ConnectionLab,
  folder: string,
  stepSeconds?: number,
): Promise<LoadedConnections> {
  const { commands, objects, read } = readRecording(folder, stepSeconds);
  await loadState(
    { commands: forVirtualHost(lab, commands), objects },
    { redisUrl: lab.redis.url, cluster: lab.cluster },
  );
  await writeRabbit(lab.rabbit, JSON.parse(read('rabbitmq.json')) as RabbitContents);
  writeVolume(lab.volume, JSON.parse(read('volume.json')) as Files);
  return {
    shown: JSON.parse(read('shown.json')) as AllShown,
    objectOf: <Kind extends keyof Kinds>(kind: Kind, name: string) => {
      const found = objects.find((object) => object.kind === kind && object.metadata.name === name);
      if (found === undefined) throw new Error(`the recording has no ${kind} ${name}`);
      return found as unknown as Kinds[Kind];
    },
  };
}
