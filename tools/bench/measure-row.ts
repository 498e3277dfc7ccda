// Runs one row (scenario) of the benchmark on every side: Arpeggio, the baseline commit if there is one, and the peers.
// It enforces the row's deadline, and matches the measured values to the row's figures.
import { errorText } from '#core/base/error-text.ts';
import type { BenchOptions } from './bench-options.ts';
import { progress } from './progress.ts';
import type { Figure, MeasureOptions, PeerName, Peers, PeerSides, Row } from './row.ts';
import type { SystemsUnderTest } from './systems-under-test.ts';
import type { Measured } from './table.ts';
import { runInterleaved, type Side, type Values } from './rounds.ts';

const arpeggioName = 'Arpeggio';
const baselineName = 'the other commit';

/** A row that the command line has selected, with the peers that will run it. */
export interface ChosenRow {
  readonly row: Row;
  readonly isWhole: boolean;
  readonly peers: readonly PeerName[];
}

export interface RowOutcome {
  readonly measured: readonly Measured[];
  /** Why the row could not finish; empty if it did. A missed target is no failure. */
  readonly failures: readonly string[];
}

type StageAccess = Pick<SystemsUnderTest, 'bench' | 'baseline' | 'peer' | 'settle'>;

/** Never rejects. After a failure, work of the row may still be running. */
export async function measureRow(
  chosen: ChosenRow,
  stage: StageAccess,
  options: BenchOptions,
  baselineOptions?: BenchOptions,
): Promise<RowOutcome> {
  const { row, isWhole, peers } = chosen;
  const values = new Map<string, Values>();
  const failures: string[] = [];
  try {
    const own = await ownSides(chosen, stage, [baselineOptions, options]);
    const sides: Side[] = [];
    for (const name of peers) sides.push(peerSide(name, await stage.peer(name), row.peers ?? {}, isWhole));
    // Arpeggio comes last, so that if it has only one round, a peer has rounds before and after it.
    sides.push(...own);
    const onRound = (name: string, round: Values): void => progress(`  ${name}: ${formatValues(round)}`);
    const measuring = runInterleaved(sides, { rounds: options.rounds, settle: () => stage.settle(), onRound });
    for (const [at, result] of (await withDeadline(deadlineSeconds(row, options), measuring)).entries()) {
      const name = sides[at]?.name ?? arpeggioName;
      if (result.status === 'fulfilled') values.set(name, result.value);
      else failures.push(`${name}: ${logError(result.reason)}`);
    }
  } catch (error) {
    failures.push(logError(error));
  }
  const figures = row.figures(options).filter(({ ratioTarget }) => isWhole || ratioTarget !== undefined);
  const measured = figures.map((figure) => ({
    row: row.id,
    figure: withTargetForSize(figure, options),
    ours: values.get(arpeggioName)?.[figure.key] ?? Number.NaN,
    baseline: values.get(baselineName)?.[figure.key],
    peers: Object.fromEntries(peers.flatMap((name) => peerValue(figure, name, values.get(name)))),
  }));
  return { measured, failures: failures.length > 0 ? failures : measured.flatMap(describeMissingValues) };
}

/** The baseline commit, if there is one, and Arpeggio. */
async function ownSides(
  { row, isWhole }: ChosenRow,
  stage: StageAccess,
  options: readonly [baseline: BenchOptions | undefined, ours: BenchOptions],
): Promise<Side[]> {
  const sidesOf = <T>(
    [baseline, ours]: readonly [T | undefined, T],
    measure: (subject: T, measureOptions: MeasureOptions) => Promise<Values>,
  ): Side[] => {
    const sideOf = (name: string, subject: T): Side => {
      return { name, measure: (measureRounds) => measure(subject, { measureRounds, isWhole }) };
    };
    return [...(baseline === undefined ? [] : [sideOf(baselineName, baseline)]), sideOf(arpeggioName, ours)];
  };
  if ('alone' in row) return sidesOf(options, row.alone);
  const bench = await stage.bench();
  return sidesOf([await stage.baseline(), bench], row.ours);
}

function peerSide<Name extends PeerName>(name: Name, peer: Peers[Name], sides: PeerSides, isWhole: boolean): Side {
  return { name, measure: async (measureRounds) => (await sides[name]?.(peer, { measureRounds, isWhole })) ?? {} };
}

/** A peer must give a value for each figure whose target names it. A missing one becomes NaN, which fails the row. */
function peerValue({ key, ratioTarget }: Figure, name: PeerName, values: Values | undefined): [PeerName, number][] {
  const value = values?.[key] ?? (ratioTarget?.of.includes(name) === true ? Number.NaN : undefined);
  return value === undefined ? [] : [[name, value]];
}

function describeMissingValues({ figure, ours, peers }: Measured): string[] {
  const wrong = Object.entries({ [arpeggioName]: ours, ...peers }).filter(([, value]) => !Number.isFinite(value));
  return wrong.map(([name, value]) => `${name}: the figure ${figure.key} is ${value}`);
}

/** Drops an absolute target unless the size is 1, the only size for which it holds. */
function withTargetForSize(figure: Figure, { size }: BenchOptions): Figure {
  const { target: _target, ...rest } = figure;
  return size === 1 || figure.unit === '×' ? figure : rest;
}

function deadlineSeconds({ isHeavy }: Row, { deadline, size, celeryMembers, rounds }: BenchOptions): number {
  const defaultSeconds = isHeavy === true ? 3600 : 900;
  return deadline ?? Math.ceil(defaultSeconds * Math.max(1, size, celeryMembers / 1000) * Math.max(1, rounds / 3));
}

function withDeadline<T>(seconds: number, work: Promise<T>): Promise<T> {
  const late = Promise.withResolvers<never>();
  const onDeadline = (): void => late.reject(new Error(`it did not finish within ${seconds} s (--deadline)`));
  const timer = setTimeout(onDeadline, Math.min(seconds * 1000, 2 ** 31 - 1));
  return Promise.race([work, late.promise]).finally(() => clearTimeout(timer));
}

/** Prints the error's stack, and returns its message. */
function logError(error: unknown): string {
  progress(error instanceof Error ? (error.stack ?? error.message) : String(error));
  return errorText(error);
}

function formatValues(values: Values): string {
  return Object.entries(values)
    .map(([key, value]) => `${key} ${Number(value.toPrecision(4))}`)
    .join(', ');
}
