// Pins the decisions of the default policy. The digests were recorded with released code, so a difference means that
// existing pools would scale differently. The simulation is not used, because any new request shifts its worlds.
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { decidePoolSize, memoryAfterApply, type SizeMemory } from '#core/pools/scaling/decide-pool-size.ts';
import type { ScalingSpec } from '#core/pools/scaling/decide-replicas.ts';
import { arpeggio } from '../../../tools/bench/scaling/arpeggio.ts';
import { builtInLoads } from '../../../tools/bench/scaling/loads.ts';
import { runPool } from '../../../tools/bench/scaling/replay.ts';
import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';

const digestOf = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);

function randomSpec(random: SeededRandom): ScalingSpec {
  if (random.happens(0.1)) return { kind: 'Fixed', replicas: random.between(0, 3) };
  return {
    kind: 'Auto',
    minReplicas: random.pick([0, 0, 2]),
    maxReplicas: random.pick([2, 20]),
    slotsPerReplica: random.pick([1, 4]),
    tasksPerSlot: random.pick([1, 3]),
    scaleDownDelayMs: random.pick([0, 10_000, 60_000]),
    idleTimeoutMs: random.pick([0, 120_000]),
  };
}

test('the default autoscaling policy makes its recorded decisions through edits, pauses, restarts and unknown queue depths', () => {
  const random = new SeededRandom(1, 'verdicts');
  const tasks = () => (random.happens(0.1) ? random.between(1, 30) : 0);
  let spec = randomSpec(random);
  let replicas = 0;
  let nowMs = 0;
  let memory: SizeMemory = {};
  const verdicts = Array.from({ length: 5_000 }, () => {
    nowMs += random.pick([250, 1_000, 10_000, 60_000]);
    if (random.happens(0.02)) spec = randomSpec(random);
    if (random.happens(0.02)) memory = {};
    if (random.happens(0.02)) replicas = random.between(0, 30);
    const seen = {
      replicas,
      ...(random.happens(0.95) && { demand: { waiting: tasks(), held: tasks(), inFlight: tasks() } }),
      ...(random.happens(0.05) && { closedSlots: 3 }),
      ...(random.happens(0.1) && { lastTaskAtMs: nowMs - 100 }),
    };
    const decision = decidePoolSize({ nowMs, spec, seen, isPaused: random.happens(0.02), workers: [] }, memory);
    replicas = decision.replicas;
    memory = memoryAfterApply(decision, decision.replicas);
    return [replicas, decision.verdict.reason, decision.verdict.limit, decision.recheckAtMs];
  });
  expect(digestOf(verdicts)).toBe('1e459e2829ec');
});

test('on simulated loads, the default autoscaling policy gives its recorded pod time, pod starts and task waits', () => {
  const digests = builtInLoads(1, 0.05).map((load) => {
    const results = [10_000, 120_000, 300_000].map((podStartMs) => {
      const scenario = { ...load, podStartMs, targetWaitMs: 30_000 };
      const { podMs, podStarts, waitsMs } = runPool(scenario, arpeggio(scenario, 'QueueDepth'));
      return [podMs, podStarts, ...waitsMs].map(Math.round);
    });
    return [load.name, digestOf(results)];
  });
  expect(Object.fromEntries(digests)).toEqual({
    steady: 'dc62acdae848',
    'daily cycle': '6777f2ce09f9',
    bursts: 'b39d3b56a8d9',
    'rare tasks': 'a81760349d34',
    'one map': '4c7be8d2c200',
    '1 s and 10 min': 'a51f62dfef9d',
  });
});
