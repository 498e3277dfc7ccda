// Tools for exhaustive tests of small worlds, as opposed to random ones: crash the operator before or after each of its
// calls, or run the processes in a chosen interleaving.
import type { Agenda, Happening } from './kernel/agenda.ts';
import { isBefore } from './kernel/agenda.ts';
import type { Canvas } from './canvas/canvas.ts';
import { runSeed, type SeedOptions, type SeedResult } from './seed-run.ts';
import type { Swarm } from './swarm.ts';

export const calmSwarm: Partial<Swarm> = {
  ...{ operators: 2, workers: 2, workflows: 1, prefetch: 1, taskMs: 20, latencyMs: 1, reportsStarted: false },
  ...{ isCelery: false, isElsewhere: false, showResults: false, knowsSlots: true, queueComesLate: false },
  ...{
    deletes: 0,
    cancels: 0,
    suspends: 0,
    retries: 0,
    deadlines: 0,
    collides: false,
    faultsEndMs: 60_000,
    pool: undefined,
    escalation: undefined,
    hasLease: false,
    holdsNothing: false,
  },
};

/** A small world without random faults: two operators, two workers, one Workflow. */
export function smallWorld(canvas: Canvas, change: Partial<Swarm> = {}): SeedOptions {
  return { kinds: [], canvases: [canvas], swarm: (drawn) => ({ ...drawn, ...calmSwarm, ...change }) };
}

/** Where an operator crashes: the number of the call, and whether before or after it. */
export interface CrashPoint {
  readonly effect: number;
  readonly when: 'Before' | 'After';
}

/** How many calls the operators make in a world in which none of them crashes. */
export async function effectsOf(seed: number, options: SeedOptions): Promise<number> {
  let effects = 0;
  const counts = countsCalls();
  const { violation } = await runSeed(seed, {
    ...options,
    effects: (when, client, what) => {
      if (when === 'Before' && counts(client.name, what)) effects += 1;
    },
  });
  if (violation !== undefined) throw new Error(`the world without a crash: ${violation}`);
  return effects;
}

/** Runs the world with one crash. The operator that makes the call is killed, and its pod starts another process. */
export async function crashedAt(seed: number, point: CrashPoint, options: SeedOptions): Promise<SeedResult> {
  let effects = 0;
  let isCounted = false;
  const counts = countsCalls();
  return runSeed(seed, {
    ...options,
    effects: (when, client, what, crash) => {
      if (when === 'Before') {
        isCounted = counts(client.name, what);
        if (isCounted) effects += 1;
      }
      if (isCounted && effects === point.effect && when === point.when) crash();
    },
  });
}

/** These calls are made once for each of the 256 shards. After the first few, crashing at one tests nothing new. */
const likeCalls: ReadonlySet<string> = new Set(['takeShard', 'registered']);
const maxRepetitiveCalls = 3;

/** Returns a function that says whether a call of an operator is worth crashing at. */
function countsCalls(): (client: string, what: string) => boolean {
  const seen = new Map<string, number>();
  return (client, what) => {
    if (!client.startsWith('operator')) return false;
    if (!likeCalls.has(what)) return true;
    const times = (seen.get(`${client} ${what}`) ?? 0) + 1;
    seen.set(`${client} ${what}`, times);
    return times <= maxRepetitiveCalls;
  };
}

/** The numbers of the choice points at which the process that would run next is moved behind all others. */
export type Preemptions = readonly number[];

/** Reads of data that nobody changes while they are under way. Their position in the order makes no difference. */
const unchanging = /^(GET team|read objectless|read past runs)( answered)?$/;

/**
 * Orders events by process instead of by time. A process runs until it has to wait, and timers fire only when no IO is
 * pending. At each preemption, the process that would run next is moved behind all others.
 */
export class PreemptiveAgenda implements Agenda {
  /** The number of choice points so far: steps at which another process could have run first. */
  choices = 0;
  readonly #preemptions: Preemptions;
  readonly #behind = new Map<string, number>();
  #happenings: Happening[] = [];

  constructor(preemptions: Preemptions) {
    this.#preemptions = preemptions;
  }

  push(happening: Happening): void {
    this.#happenings.push(happening);
  }

  pop(): Happening | undefined {
    this.#happenings = this.#happenings.filter(({ isOff, actor }) => !isOff && !actor.isDead);
    const exchanges = this.#happenings.filter(({ kind }) => kind === 'Io');
    // Time passes equally for all, so the timers of a preempted process still fire when they are due.
    let next = exchanges.length > 0 ? this.#first(exchanges) : earliest(this.#happenings);
    if (next === undefined) return undefined;
    const isChoice = !unchanging.test(next.what) && exchanges.some(({ actor }) => actor !== next?.actor);
    if (isChoice) {
      if (this.#preemptions.includes(this.choices)) {
        this.#behind.set(next.actor.name, this.#behind.size + 1);
        next = this.#first(exchanges)!;
      }
      this.choices += 1;
    }
    this.#happenings.splice(this.#happenings.indexOf(next), 1);
    return next;
  }

  #first(happenings: readonly Happening[]): Happening | undefined {
    const rank = ({ actor }: Happening): number => this.#behind.get(actor.name) ?? 0;
    return happenings.reduce<Happening | undefined>((first, each) => {
      if (first === undefined) return each;
      const byRank = rank(each) - rank(first);
      return byRank < 0 || (byRank === 0 && isBefore(each, first)) ? each : first;
    }, undefined);
  }
}

function earliest(happenings: readonly Happening[]): Happening | undefined {
  return happenings.reduce<Happening | undefined>(
    (first, each) => (first === undefined || isBefore(each, first) ? each : first),
    undefined,
  );
}

/** Runs the world with these preemptions, and also returns the number of choice points. */
export async function ordered(
  seed: number,
  preemptions: Preemptions,
  options: SeedOptions,
): Promise<SeedResult & { readonly choices: number }> {
  const agenda = new PreemptiveAgenda(preemptions);
  const result = await runSeed(seed, { ...options, agenda });
  return { ...result, choices: agenda.choices };
}
