// The command `npm run simulate`: deterministic simulation testing of the operator. It runs many seeds in threads, or
// traces a single one, reports the coverage, and shrinks each failing seed to the faults that it needs.
import { parseArgs } from 'node:util';
import { kindOf } from './kernel/faults.ts';
import { setTraps } from './kernel/traps.ts';
import { checkPropertiesWithNewSeed } from '../test-run/fresh-properties.ts';
import { families } from './world-config/families.ts';
import { plantedBugs } from './bugs/planted-bugs.ts';
import { runSeeds } from './runner/run-seeds.ts';
import { countStoppedBusyPods, findUncovered, SEEDS_FOR_FULL_COVERAGE } from './oracle/coverage.ts';
import type { Tally } from './runner/tally.ts';
import { runScheduleYears } from './schedules/run-years.ts';
import { runSeed } from './runner/run-seed.ts';
import { optionsOf } from './runner/seed-job.ts';
import { firstFreshSeed } from './runner/seeds.ts';
import { shrinkFaults } from './runner/shrink.ts';
import { formatStrictness, findUndercheckedInvariants } from './runner/strictness.ts';

const usage = `usage: npm run simulate -- [options]
  --seeds N     how many seeds (default 10000)
  --from S      the first of them (default: a new one each time, which is printed)
  --threads T   threads (default 2)
  --properties  no worlds, but the properties of fast-check with a new seed; a run without options does both
  --seed S      this seed alone; with --trace a timeline of all that happens in it
  --only F,…    with --seed: only these faults, as a shrunk script names them
  --variant N   with --seed: the same canvases and disasters, while other calls of the operators are slow or lost
  --pools       every world has a pool that the operator scales; else a share of them has
  --interrupted busy pods have to go all the time: rollouts, drains, lost spot nodes, preemption
  --canvases    only worlds in which a Celery client sends canvases; else every twentieth seed has one besides
  --graphs      only worlds whose canvases have dependsOn and maps within maps
  --cached      only worlds whose Workflows share a canvas with cached tasks
  --costs       only worlds in which the costs of pods and runs are booked; else every fiftieth seed has one besides
  --keys        only worlds whose queue has perKey or unique; else every hundredth seed has one besides
  --operators N so many operators divide the namespaces, among rollouts and beside a released one
  --forgets     only worlds whose Redis may lose data: the last second, what a replica lacked, or everything
  --family NAME only worlds that are made for one promise: ${Object.keys(families).join(', ')}
  --years N     no such worlds, but N years of schedules with two operators; --from gives the first seed
  --bug NAME    with a planted bug: ${Object.keys(plantedBugs).join(', ')}`;

const values = readOptions();
const { bug, forgets, interrupted, canvases, graphs, cached, costs, keys, family } = values;
const pools = values.pools || interrupted;
if (bug !== undefined && plantedBugs[bug] === undefined) failUsage(`no bug is ${bug}`);
if (family !== undefined && families[family] === undefined) failUsage(`no family is ${family}`);
const operators = values.operators === undefined ? undefined : positiveInteger('operators', values.operators);
const planted = optionsOf({
  bug,
  forgets,
  pools,
  interrupted,
  canvases,
  graphs,
  cached,
  costs,
  keys,
  operators,
  family,
});
const worldFlags = [
  forgets ? ' --forgets' : '',
  canvases ? ' --canvases' : '',
  graphs ? ' --graphs' : '',
  cached ? ' --cached' : '',
  costs ? ' --costs' : '',
  keys ? ' --keys' : '',
  interrupted ? ' --interrupted' : pools ? ' --pools' : '',
  operators === undefined ? '' : ` --operators ${operators}`,
  family === undefined ? '' : ` --family ${family}`,
  bug === undefined ? '' : ` --bug ${bug}`,
].join('');

if (values.help) console.log(usage);
else if (values.properties) await checkProperties();
else if (values.years !== undefined)
  process.exitCode = (await runScheduleYears(
    positiveInteger('from', values.from),
    positiveInteger('years', values.years),
  ))
    ? 0
    : 1;
else if (values.seed !== undefined) await showSeed(positiveInteger('seed', values.seed), values.trace, values.only);
else
  await runMany(
    positiveInteger('seeds', values.seeds),
    positiveInteger('from', values.from),
    positiveInteger('threads', values.threads),
  );
if (process.argv.length === 2) await checkProperties();

async function checkProperties(): Promise<void> {
  if (!(await checkPropertiesWithNewSeed())) process.exitCode = 1;
}

function readOptions() {
  try {
    return parseArgs({
      options: {
        seeds: { type: 'string', default: '10000' },
        from: { type: 'string', default: String(firstFreshSeed()) },
        threads: { type: 'string', default: '2' },
        seed: { type: 'string' },
        years: { type: 'string' },
        operators: { type: 'string' },
        only: { type: 'string' },
        variant: { type: 'string' },
        family: { type: 'string' },
        bug: { type: 'string' },
        forgets: { type: 'boolean', default: false },
        canvases: { type: 'boolean', default: false },
        graphs: { type: 'boolean', default: false },
        cached: { type: 'boolean', default: false },
        costs: { type: 'boolean', default: false },
        keys: { type: 'boolean', default: false },
        pools: { type: 'boolean', default: false },
        interrupted: { type: 'boolean', default: false },
        properties: { type: 'boolean', default: false },
        trace: { type: 'boolean', default: false },
        help: { type: 'boolean', default: false },
      },
    }).values;
  } catch (error) {
    return failUsage((error as Error).message);
  }
}

function positiveInteger(option: string, text: string): number {
  return /^[1-9]\d*$/.test(text) ? Number(text) : failUsage(`--${option} is ${text}; give a whole number from 1`);
}

async function runMany(count: number, from: number, threads: number): Promise<void> {
  const repeatHint = `the same worlds again: npm run simulate -- --from ${from} --seeds ${count}${worldFlags}`;
  console.log(repeatHint);
  const begunMs = performance.now();
  let printedAtMs = begunMs;
  let shown = 0;
  const tally = await runSeeds({
    from,
    count,
    threads,
    forgets,
    pools,
    interrupted,
    canvases,
    graphs,
    cached,
    costs,
    keys,
    operators,
    family,
    ...(bug === undefined ? {} : { bug }),
    told: ({ seeds, failures }) => {
      for (const { seed, violation } of failures.slice(shown)) console.log(`seed ${seed}: ${violation}`);
      shown = failures.length;
      if (performance.now() - printedAtMs < 10_000) return;
      printedAtMs = performance.now();
      console.log(`${seeds} of ${count} seeds, ${failures.length} failed, ${rateOf(seeds, begunMs)} seeds/s`);
    },
  });
  showTally(tally);
  console.log(`\n${formatStrictness(tally)}`);
  await showFailures(tally.failures);
  const { seeds, failures } = tally;
  // Only a run with all kinds of worlds can be expected to cover everything.
  const gaps = worldFlags === '' ? gapsOf(tally) : [];
  console.log(['', ...gaps, repeatHint].join('\n'));
  console.log(`${seeds - failures.length} of ${seeds} seeds kept every promise; ${rateOf(seeds, begunMs)} seeds/s`);
  process.exitCode = failures.length === 0 && seeds === count && gaps.length === 0 ? 0 : 1;
}

/** Lists what a large run should have covered or checked, but did not. In a small run, gaps may be chance. */
function gapsOf(tally: Tally): readonly string[] {
  if (tally.seeds < SEEDS_FOR_FULL_COVERAGE) return [];
  const untried = findUncovered(tally.faults, tally.coverage);
  const unchecked = findUndercheckedInvariants(tally);
  return [...untried.map((each) => `never met: ${each}`), ...unchecked.map((each) => `checked too seldom: ${each}`)];
}

/** Prints the first five failures in full, and only the seeds of the others. */
async function showFailures(failures: Tally['failures']): Promise<void> {
  for (const { seed, violation } of failures.slice(0, 5)) await showFailure(seed, violation);
  const others = failures.slice(5, 30).map(({ seed }) => seed);
  const dots = failures.length > 30 ? ', …' : '';
  if (others.length > 0) console.log(`and ${failures.length - 5} more: ${others.join(', ')}${dots}`);
}

function rateOf(seeds: number, begunMs: number): string {
  return ((seeds / (performance.now() - begunMs)) * 1_000).toFixed(0);
}

function showTally({ seeds, eventCount: happenings, virtualMs, faults, coverage }: Tally): void {
  const sorted = (counts: Readonly<Record<string, number>>): [string, number][] =>
    Object.entries(counts).sort(([, a], [, b]) => b - a);
  console.log('\nfaults that struck');
  for (const [kind, times] of sorted(faults)) console.log(`  ${String(times).padStart(9)}  ${kind}`);
  console.log('\nstates and what came of them');
  for (const [pair, times] of sorted(coverage)) console.log(`  ${String(times).padStart(9)}  ${pair}`);
  const { all, done } = countStoppedBusyPods(coverage);
  if (all > 0) console.log(`\n${all} busy pods had to go: ${done} finished their tasks, those of the others ran again`);
  const never = findUncovered(faults, coverage);
  if (never.length > 0) console.log(`\nnever met: ${never.join(', ')}`);
  const perSeed = (happenings / Math.max(1, seeds)).toFixed(0);
  console.log(`\n${perSeed} happenings a seed, ${(virtualMs / 3_600_000).toFixed(1)} hours of virtual time in all`);
}

async function showFailure(seed: number, violation: string): Promise<void> {
  const { struck } = await withTraps(() => runSeed(seed, planted));
  const script = await withTraps(() => shrinkFaults(seed, struck, planted));
  console.log(`\nseed ${seed} breaks a promise\n  ${violation}`);
  console.log(`  with ${script.length === 0 ? 'no fault at all' : `${script.length} of its ${struck.length} faults:`}`);
  for (const key of script) console.log(`    ${key}`);
  console.log(`  npm run simulate -- --seed ${seed}${worldFlags} --trace --only '${script.join(',')}'`);
  if (bug !== undefined) return;
  const [needs = '.'] = script.map(kindOf);
  const kind =
    worldFlags === ''
      ? ''
      : `, ${JSON.stringify({ forgets, pools, interrupted, canvases, graphs, cached, costs, keys, operators, family })}`;
  console.log('  to keep this world in `npm test`, add this row to test/simulation/rare-worlds.test.ts:');
  console.log(`    ['WHAT IT SHOWS', ${seed}, /${needs}/${kind}],`);
}

async function showSeed(seed: number, isTraced: boolean, only: string | undefined): Promise<void> {
  const script = only === undefined ? undefined : new Set(only.split(',').filter((key) => key !== ''));
  const tell = (atMs: number, who: string, what: string): void =>
    console.log(`${(atMs / 1_000).toFixed(4).padStart(10)} s  ${who.padEnd(11)} ${what}`);
  const varied =
    values.variant === undefined ? planted : { ...planted, variant: positiveInteger('variant', values.variant) };
  const result = await withTraps(() => runSeed(seed, { ...varied, only: script, tell: isTraced ? tell : undefined }));
  for (const { key, atMs } of result.struck) console.log(`fault ${key} at ${(atMs / 1_000).toFixed(4)} s`);
  console.log(`hash ${result.hash.toString(16)}, ${result.eventCount} happenings`);
  console.log(result.violation ?? 'every promise was kept');
  process.exitCode = result.violation === undefined ? 0 : 1;
}

function failUsage(why: string): never {
  console.error(`${why}\n${usage}`);
  process.exit(2);
}

async function withTraps<T>(call: () => Promise<T>): Promise<T> {
  const restore = setTraps();
  try {
    return await call();
  } finally {
    restore();
  }
}
