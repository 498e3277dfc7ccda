// Decides why the tasks of a pool ran out of memory: memory grew from task to task, or it was steady until one task
// needed more. The evidence is how each worker's memory had developed when the killed attempts began.
import { defined } from '#core/base/defined.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import type { Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import { totalsSince, type MemoryDeath, type TaskLoad } from './recent-attempts.ts';

export interface MemoryEvidence {
  readonly nowMs: number;
  readonly loads: readonly TaskLoad[];
  readonly deaths: readonly MemoryDeath[];
  /** Returns the field of a pool that replaces a process whose memory has grown, if the pool supports one. */
  readonly memorySettingOf: (pool: string) => string | undefined;
}

/** The attempts that died at once: one with its process, or all of a pod. */
type Kill = readonly MemoryDeath[];

interface Verdict {
  readonly blamed: MemoryDeath;
  readonly memory: NonNullable<Diagnosis['memory']>;
}

export function memoryDeaths({ deaths, loads, nowMs, memorySettingOf }: MemoryEvidence): readonly Diagnosis[] {
  return [...Map.groupBy(deaths, ({ at }) => at.pool)].flatMap(([pool, ofPool]): Diagnosis[] => {
    const kills = [...Map.groupBy(ofPool, ({ at, endedAtMs }) => `${at.pod} ${endedAtMs}`).values()];
    const repeated = ofPool.findLast((death, at) => ofPool.findIndex(({ id }) => id === death.id) < at);
    const verdict = verdictOf(kills, repeated);
    const first = ofPool[0];
    const blamed = verdict?.blamed ?? repeated ?? ofPool.at(-1);
    if (first === undefined || blamed === undefined) return [];
    const { task, queue, cause: error } = blamed;
    const successes = successesOf(task, loads);
    const isFrequent = kills.filter((kill) => kill.some(({ endedAtMs }) => nowMs - endedAtMs <= 600_000)).length > 1;
    return [
      {
        cause: 'OutOfMemory',
        task,
        queue,
        error,
        count: ofPool.length,
        since: secondsTimeOf(first.endedAtMs),
        percentOfPool: isFrequent ? 100 : 0,
        ...defined({ pool: pool || undefined, memory: verdict?.memory }),
        ...(mayBeLeak(verdict, repeated, successes)
          ? defined({ total: successes, setting: memorySettingOf(pool) })
          : {}),
      },
    ];
  });
}

function successesOf(task: string, loads: readonly TaskLoad[]): number {
  const ofTask = loads.filter((load) => load.task === task);
  return totalsSince(ofTask, 0).ran.count;
}

/** Even without a verdict, a task that needs too much dies again when it is redelivered, or never succeeds. */
function mayBeLeak(verdict: Verdict | undefined, repeated: MemoryDeath | undefined, successes: number): boolean {
  return verdict === undefined ? repeated === undefined && successes > 0 : verdict.memory.pattern === 'Growth';
}

/**
 * The latest kill that can be explained counts. A task that has died twice is the exception: a leak explains its deaths
 * only if it explains all of them.
 */
function verdictOf(kills: readonly Kill[], repeated: MemoryDeath | undefined): Verdict | undefined {
  const relevant = kills.filter((kill) => repeated === undefined || kill.some(({ id }) => id === repeated.id));
  // Suspects of a large crash run again in groups, so several tasks can die twice together.
  const hasDiedAlone = repeated !== undefined && relevant.some((kill) => kill.length === 1);
  const verdicts = relevant.map((kill) => explain(kill, repeated, hasDiedAlone));
  if (repeated === undefined || verdicts.every((each) => each?.memory.pattern === 'Growth'))
    return verdicts.findLast((each) => each !== undefined);
  return verdicts.findLast((each) => each !== undefined && each.memory.pattern !== 'Growth');
}

/** All attempts must agree. To those that began later, a long task that keeps allocating looks like a leak. */
function explain(kill: Kill, repeated: MemoryDeath | undefined, hasDiedAlone: boolean): Verdict | undefined {
  const blamed = kill.find(({ id }) => id === repeated?.id) ?? kill.at(-1);
  const trend = blamed?.memory;
  if (blamed === undefined || trend === undefined) return undefined;
  const hasGrown = trend.fromMiB !== undefined;
  if (kill.some(({ memory }) => memory === undefined || (memory.fromMiB !== undefined) !== hasGrown)) return undefined;
  if (hasGrown) return { blamed, memory: { pattern: 'Growth', ...trend } };
  // The kernel kills the largest process. But a pod may die of a task whose start it has not reported yet.
  const isCulprit = hasDiedAlone || (kill.length === 1 && blamed.state !== 'Lost');
  return { blamed, memory: { pattern: isCulprit ? 'OneTask' : 'Spike', ...trend, taskId: blamed.id } };
}
