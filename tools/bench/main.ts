// `npm run bench`: measures the selected rows (benchmark scenarios) on Arpeggio and on the task queues that it is
// compared with, and prints the results as a Markdown table. Exits with 1 if a row fails, but not if a target is
// missed.
import { writeFileSync } from 'node:fs';
import { errorText } from '#core/base/error-text.ts';
import { installPrerequisites } from '../test-run/prerequisites.ts';
import { checkOutBaseline } from './baseline.ts';
import type { BenchOptions } from './bench-options.ts';
import { describeMachine, type Machine } from './machine.ts';
import { measureRow, type ChosenRow } from './measure-row.ts';
import { parseOptions, usage, UsageError } from './options.ts';
import { installPeers, peerKinds, type MissingPeers } from './peers.ts';
import { progress } from './progress.ts';
import { describeRoundTrip, measureRoundTrip, type RoundTrip } from './round-trip.ts';
import { peerNames, type Row } from './row.ts';
import { rows } from './rows.ts';
import { reportScaling, scalingRowId } from './scaling/report.ts';
import { TraceError } from './scaling/trace.ts';
import { SystemsUnderTest } from './systems-under-test.ts';
import { figureJson, formatTable, type Measured } from './table.ts';

const failures: string[] = [];
const rowIds = [...rows.map(({ id }) => id), scalingRowId];

function chosenRows(options: BenchOptions): readonly ChosenRow[] {
  const { only, withHeavy, withPeer, isHeadline } = options;
  const unknown = only.filter((id) => !rowIds.includes(id));
  if (unknown.length > 0) {
    throw new UsageError(`no row is called ${unknown.join(', ')}; there are: ${rowIds.join(', ')}`);
  }
  const isWhole = ({ id, isHeavy }: Row): boolean =>
    only.length > 0 || isHeadline ? only.includes(id) : withHeavy || isHeavy !== true;
  const hasHeadline = (row: Row): boolean => row.figures(options).some(({ ratioTarget }) => ratioTarget !== undefined);
  return rows
    .filter((row) => isWhole(row) || (isHeadline && hasHeadline(row)))
    .map((row) => ({
      row,
      isWhole: isWhole(row),
      peers: peerNames.filter((name) => withPeer && row.peers?.[name] !== undefined),
    }));
}

async function measureAll(
  options: BenchOptions,
  baseline: BenchOptions | undefined,
  chosen: readonly ChosenRow[],
): Promise<Measured[]> {
  const measured: Measured[] = [];
  let stage = new SystemsUnderTest(options, baseline);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => void stage.stop().then(() => process.exit(130)));
  for (const each of chosen) {
    progress(`row ${each.row.id}`);
    const outcome = await measureRow(each, stage, options, baseline);
    measured.push(...outcome.measured);
    failures.push(...outcome.failures.map((failure) => `row ${each.row.id}: ${failure}`));
    if (outcome.failures.length === 0) continue;
    // Start new servers, because what the failed row left behind would affect the next rows.
    await stage.stop();
    stage = new SystemsUnderTest(options, baseline);
  }
  await stage.stop();
  return measured;
}

/** The conditions under which the figures were measured. */
type Conditions = {
  readonly machine: Machine;
  readonly missingPeers: MissingPeers;
  readonly roundTrip: RoundTrip | undefined;
};

function report(
  { json, size, rounds, against }: BenchOptions,
  measured: readonly Measured[],
  { machine, missingPeers, roundTrip }: Conditions,
): void {
  const { cpu, cores, memoryGb, node, redis, kubernetes } = machine;
  const ran = peerNames.filter((name) => measured.some((figure) => name in figure.peers));
  const peers = ran.map((name) => peerKinds[name].label);
  const programs = [`Node ${node}`, `Redis ${redis}`, `Kubernetes ${kubernetes}`, ...peers].join(', ');
  console.log(`${cores} × ${cpu}, ${memoryGb} GB; ${programs}; size ${size}, rounds ${rounds}\n`);
  if (roundTrip !== undefined) console.log(`${describeRoundTrip(roundTrip)}\n`);
  console.log(formatTable(measured, against));
  for (const [name, reason] of Object.entries(missingPeers)) console.log(`\n${name} could not be installed: ${reason}`);
  for (const failure of failures) console.log(`\nFAILED: ${failure}`);
  if (json === undefined) return;
  const figures = measured.map(figureJson);
  const all = { machine, size, rounds, roundTrip, against, missingPeers, failures, figures };
  writeFileSync(json, `${JSON.stringify(all, null, 2)}\n`);
}

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  if (args.includes('--help')) {
    console.log(usage);
    return;
  }
  const { options, isList } = parseOptions(args);
  if (isList) {
    for (const id of rowIds) console.log(id);
    return;
  }
  const chosen = chosenRows(options);
  // The replay has a table of its own, and needs no server.
  if (options.trace !== undefined || options.only.includes(scalingRowId)) {
    reportScaling(options);
    if (options.trace !== undefined || chosen.length === 0) return;
  }
  const baseline = checkOutBaseline(options);
  await installPrerequisites(['integration']);
  const machine = await describeMachine();
  const missing = await installPeers(peerNames.filter((name) => chosen.some(({ peers }) => peers.includes(name))));
  const runnable = chosen.map((each) => ({ ...each, peers: each.peers.filter((name) => !(name in missing)) }));
  const roundTrip = await measureRoundTrip(options);
  report(options, await measureAll(options, baseline, runnable), { machine, missingPeers: missing, roundTrip });
}

// A failed row's work may still reject later. That must not end the process and lose the figures of the other rows.
process.on('unhandledRejection', (error) => {
  progress(`unhandled: ${errorText(error)}`);
  if (failures.length === 0) failures.push(errorText(error));
});

try {
  await main();
  process.exitCode = failures.length === 0 ? 0 : 1;
} catch (error) {
  if (!(error instanceof UsageError || error instanceof TraceError)) throw error;
  console.error(error instanceof UsageError ? `${error.message}\n\n${usage}` : error.message);
  process.exitCode = 2;
}
// Exit explicitly once stdout is flushed, because a row that hangs would keep the process alive.
process.stdout.write('', () => process.exit());
