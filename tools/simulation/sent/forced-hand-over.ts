import { SmallConnection } from '#operator/small-runs/small-connection.ts';
import type { SmallRun } from '#operator/small-runs/small-run.ts';
import { SmallRuns } from '#operator/small-runs/small-runs.ts';
import { calmSwarm } from '../exhaustive.ts';
import { Actor } from '../kernel/actor.ts';
import { replaced } from '../replaced.ts';
import { runSeed, type SeedOptions } from '../seed-run.ts';
import type { Swarm } from '../swarm.ts';
import type { World } from '../world.ts';
import { outcomeOf, type CanvasOutcome } from './canvas-outcome.ts';
import { neverMs, type SentSwarm } from './sent-swarm.ts';
import { writtenCanvas, type Writing } from './written-canvases.ts';

/** One canvas in a world in which nothing fails by itself. */
export type Setting = Writing & Partial<Pick<Swarm, 'isElsewhere' | 'isCelery' | 'tellsStart'>>;

/**
 * What befalls a small run. `Leaves`: it is told to go to the engine. `LeavesAndDies`: the operator then dies when the run
 * store has the run, and its record is still there. `RedisFull`: for a moment, which is how a run leaves while it concludes.
 */
export type Force = 'Leaves' | 'LeavesAndDies' | 'RedisFull';

export interface Forcing {
  readonly force: Force;
  /** The index of one of `Course.points`. */
  readonly at: number;
}

export interface Course {
  readonly violation: string | undefined;
  readonly outcome: CanvasOutcome | undefined;
  /** How the small run stood, each time that anything about it had changed. */
  readonly points: readonly string[];
  readonly wasHandedOver: boolean;
  readonly hasDied: boolean;
}

const fullMs = 50;

/** Runs the canvas as a small run, or from its beginning by the engine. `spoil` plants a bug. */
export async function courseOf(
  setting: Setting,
  how: Forcing | 'Loop' | 'Engine',
  spoil?: SeedOptions['spoil'],
): Promise<Course> {
  const watch = new Watch(typeof how === 'string' ? undefined : how);
  const { violation, coverage, struck } = await runSeed(1, {
    ...worldOf(setting),
    afterEach: (world) => watch.look(world),
    effects: (when, _client, what, crash) => {
      if (when === 'After' && what === 'restore' && watch.isToDie()) crash();
    },
    spoil: () => {
      const mends = [how === 'Engine' ? withoutSmallRuns() : watch.begin(), spoil?.()];
      return () => mends.toReversed().forEach((mend) => mend?.());
    },
  });
  const wasHandedOver = coverage.has('Small run × Handed over');
  const hasDied = struck.some(({ key }) => key.startsWith('OperatorCrash'));
  return { violation, outcome: await watch.outcome(), points: watch.points, wasHandedOver, hasDied };
}

function worldOf({ isElsewhere = false, isCelery = false, tellsStart = false, ...writing }: Setting): SeedOptions {
  const sent: SentSwarm = {
    ...{
      canvases: 1,
      written: [writtenCanvas(writing)],
      workflowAfterMs: neverMs,
      maxRunning: undefined,
      isBurst: true,
    },
    ...{ givenIds: 0, failures: 0, cancels: 0, promotions: 0, retries: 0 },
  };
  // With one worker, tasks that are sent together end in one order.
  const change = { isElsewhere, isCelery, tellsStart, sent, operators: 1, workers: 1, workflows: 0, showResults: true };
  return { kinds: [], canvasesSent: true, swarm: (drawn) => ({ ...drawn, ...calmSwarm, ...change }) };
}

function withoutSmallRuns(): () => void {
  return replaced(SmallConnection.prototype, 'admit', () => () => undefined);
}

/** Follows the one small run of a world, and forces it at its point. */
class Watch {
  readonly points: string[] = [];
  readonly #forcing: Forcing | undefined;
  readonly #messages: string[] = [];
  #world: World | undefined;
  #loop: SmallRuns | undefined;
  #isToDie = false;

  constructor(forcing: Forcing | undefined) {
    this.#forcing = forcing;
  }

  begin(): () => void {
    const note = (loop: SmallRuns): void => void (this.#loop ??= loop);
    return replaced(
      SmallRuns.prototype,
      'admit',
      (admit) =>
        function (this: SmallRuns, ...args: Parameters<typeof admit>) {
          note(this);
          return admit.apply(this, args);
        },
    );
  }

  /** True once. */
  isToDie(): boolean {
    const was = this.#isToDie;
    this.#isToDie = false;
    return was;
  }

  look(world: World): void {
    if (this.#world === undefined) this.#listenTo(world);
    const [run] = this.#loop?.roll.byName.values() ?? [];
    if (run === undefined) return;
    const point = this.#pointOf(run, world);
    if (point === this.points.at(-1)) return;
    if (this.points.push(point) - 1 === this.#forcing?.at) this.#force(this.#forcing.force, run, world);
  }

  async outcome(): Promise<CanvasOutcome | undefined> {
    return this.#world && outcomeOf(this.#world, this.#world.client!.judge.cases[0]!.name, this.#messages);
  }

  #listenTo(world: World): void {
    this.#world = world;
    const { onPushed } = world.broker;
    world.broker.onPushed = (message, queue) => {
      this.#messages.push(message);
      onPushed(message, queue);
    };
  }

  #pointOf(run: SmallRun, { home }: World): string {
    const { results, objectless, pastRuns } = home.data;
    const revOf = (state = '{}'): number | undefined => (JSON.parse(state) as { rev?: number }).rev;
    return JSON.stringify({
      ...{ stage: run.stage, isAhead: run.isAhead, heard: run.inbox?.map(({ seen }) => seen) },
      ...{ known: revOf(run.state), stored: revOf(objectless.data.entries.get(run.name)?.state) },
      outbox: run.opened?.outbox.messages.map(({ progress }) => progress),
      ...{ sent: this.#messages.length, results: [...results.texts.values()].join().length, past: pastRuns.size },
    });
  }

  #force(force: Force, run: SmallRun, { home, timeline, faults }: World): void {
    this.#isToDie = force === 'LeavesAndDies';
    if (force !== 'RedisFull') return this.#loop?.leave(run);
    const key = 'RedisFull!forced';
    faults.note(key);
    home.refused = 'Growth';
    timeline.in(faults.lasts(key, fullMs), new Actor('fate'), 'redis is well', () => (home.refused = undefined));
  }
}
