// Runs the simulation for one seed: draws the configuration, builds the world, runs it to its end, and returns any
// violation. Some seeds also get a second, specialized world.
import { withBoundedCanvases } from './canvas/random-bounds.ts';
import { CostWorld } from './cost/cost-world.ts';
import { Chance } from './kernel/chance.ts';
import type { FaultKind, Struck } from './kernel/faults.ts';
import { trackJoinedSignals } from './kernel/joined-signals.ts';
import { withKeys } from './keys/key-swarm.ts';
import { drivenRun } from './oracle/coverage.ts';
import type { Findings } from './oracle/findings.ts';
import { canvasPromises, keyPromises, type PromiseName } from './oracle/promises.ts';
import { withReports } from './reports.ts';
import { drawAimed, targetedFraction, withAimedFaults } from './sent/aimed-faults.ts';
import { withSentCanvases, withLowBounds } from './sent/sent-swarm.ts';
import { withDivision } from './shares/division.ts';
import { drawSwarm, type Swarm } from './swarm.ts';
import { World, type WorldOptions } from './world.ts';

/** The result of one seed. */
export interface SeedResult {
  readonly seed: number;
  /** Which invariant was broken, and how. Undefined if all held. */
  readonly violation: string | undefined;
  readonly hash: number;
  readonly happenings: number;
  /** Virtual time. */
  readonly endedAtMs: number;
  readonly struck: readonly Struck[];
  readonly coverage: ReadonlyMap<string, number>;
  readonly findings: Pick<Findings, 'checked' | 'uses'>;
}

export interface SeedOptions extends Partial<Omit<WorldOptions, 'seed' | 'swarm'>> {
  /** The kinds of faults to inject. If absent, they are chosen at random. */
  readonly kinds?: readonly FaultKind[] | undefined;
  /** Whether Redis may lose some or all of its data. */
  readonly forgets?: boolean;
  /** Whether every world has a pool. */
  readonly pools?: boolean | undefined;
  /**
   * Whether a Celery client sends canvases. Default: in a second world of every twentieth seed that has no other
   * options.
   */
  readonly canvasesSent?: boolean | undefined;
  /** Whether the world tests cost accounting. Default: in a second world of every fiftieth such seed. */
  readonly costs?: boolean | undefined;
  /** Whether the queue of a pool is keyed. Default: in a second world of every hundredth such seed. */
  readonly keys?: boolean | undefined;
  /** The number of operators that partition the namespaces. By default, one leads in all. */
  readonly operators?: number | undefined;
  /** Changes the configuration that was drawn. */
  readonly swarm?: (drawn: Swarm) => Swarm;
}

/** The options that do not influence which worlds a seed gets. */
const neutral: ReadonlySet<string> = new Set(['only', 'tell']);

/** The same seed and options always give the same hash. */
export async function runSeed(seed: number, options: SeedOptions = {}): Promise<SeedResult> {
  const first = await runWorld(seed, options);
  const isPlain = Object.entries(options).every(([key, value]) => neutral.has(key) || value === false);
  if (first.violation !== undefined || !isPlain) return first;
  if (seed % 40 === 7) return unlessBroken(first, await runWorld(seed, { ...options, swarm: withBoundedCanvases }));
  if (seed % 50 === 1) return together(first, await runWorld(seed, { ...options, costs: true }), new Set(['P38']));
  if (seed % 100 === 3) return together(first, await runWorld(seed, { ...options, keys: true }), keyPromises);
  if (seed % 20 !== 0) return first;
  return together(first, await runWorld(seed, { ...options, canvasesSent: true }), canvasPromises);
}

/** The world with limits on its canvases counts only if it has a violation. */
function unlessBroken(first: SeedResult, second: SeedResult): SeedResult {
  return second.violation === undefined ? first : second;
}

/**
 * Faults and states count only in the first world, so that the second cannot hide a gap in its coverage. The exception
 * is worker-driven runs, which only the second has.
 */
function together(first: SeedResult, second: SeedResult, ofSecond: ReadonlySet<PromiseName>): SeedResult {
  if (second.violation !== undefined) return second;
  const uses = new Map(first.findings.uses);
  for (const [name, times] of second.findings.uses) uses.set(name, (uses.get(name) ?? 0) + times);
  const checked = [...second.findings.checked].filter((promise) => ofSecond.has(promise));
  const findings = { uses, checked: new Set([...first.findings.checked, ...checked]) };
  return {
    ...first,
    hash: (first.hash ^ second.hash) >>> 0,
    happenings: first.happenings + second.happenings,
    coverage: new Map([...first.coverage, ...[...second.coverage].filter(([pair]) => pair.startsWith(drivenRun))]),
    findings,
  };
}

function swarmOf(chance: Chance, { kinds, forgets, pools, canvasesSent }: SeedOptions): Swarm {
  const usual = drawSwarm(chance, { kinds, forgets, pools });
  if (canvasesSent === true) {
    const [sent, ofAim] = [withSentCanvases(chance.split('sent'), usual), chance.split('aim')];
    return kinds === undefined && ofAim.happens(targetedFraction) ? withAimedFaults(sent, drawAimed(ofAim)) : sent;
  }
  const isOfAllKinds = kinds === undefined && forgets !== true && pools !== true;
  return isOfAllKinds ? withReports(chance.split('reports'), usual) : usual;
}

function worldOf(seed: number, { costs, keys, ...options }: SeedOptions): World | CostWorld {
  if (costs === true) return new CostWorld({ ...options, seed });
  const { kinds: _kinds, forgets: _forgets, pools: _pools, canvasesSent: _sent, ...others } = options;
  const { operators, swarm: change, ...rest } = others;
  const chance = new Chance(seed, 'swarm');
  const usual = keys === true ? withKeys(swarmOf(chance, { ...options, pools: true }), seed) : swarmOf(chance, options);
  const drawn = operators === undefined ? usual : withDivision(chance.split('shares'), usual, operators);
  return new World({ ...rest, seed, swarm: change?.(drawn) ?? drawn });
}

async function runWorld(seed: number, options: SeedOptions): Promise<SeedResult> {
  const world = worldOf(seed, options);
  const mend = options.spoil?.();
  const restoreBound = withLowBounds(world instanceof World ? world.swarm.sent : undefined);
  const letSignalsGo = trackJoinedSignals();
  const violation = await world
    .run()
    .then(
      () => undefined,
      (error: unknown) =>
        error instanceof Error ? (error.name === 'Violation' ? error.message : error.stack) : String(error),
    )
    .finally(mend);
  letSignalsGo();
  restoreBound();
  const { timeline, faults, oracle } = world;
  return {
    seed,
    violation,
    hash: timeline.hash >>> 0,
    happenings: timeline.count,
    endedAtMs: timeline.nowMs,
    struck: faults.struck,
    coverage: oracle.coverage.counts,
    findings: oracle.findings,
  };
}
