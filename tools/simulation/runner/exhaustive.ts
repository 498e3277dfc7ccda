// Tools for exhaustive tests of small worlds, as opposed to random ones: crash the operator before or after each of its
// calls, or run the processes in a chosen interleaving.
import type { EventQueue, ScheduledEvent } from '../kernel/event-queue.ts';
import { isBefore } from '../kernel/event-queue.ts';
import type { Canvas } from '../canvas/canvas.ts';
import { runSeed, type SeedOptions, type SeedResult } from './run-seed.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';

export const faultFreeConfig: Partial<SwarmConfig> = {
  operators: 2,
  workers: 2,
  workflows: 1,
  prefetch: 1,
  taskMs: 20,
  latencyMs: 1,
  reportsStarted: false,
  isCelery: false,
  isElsewhere: false,
  showResults: false,
  knowsSlots: true,
  queueComesLate: false,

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
};

/** A small world without random faults: two operators, two workers, one Workflow. */
export function smallWorld(canvas: Canvas, change: Partial<SwarmConfig> = {}): SeedOptions {
  return { kinds: [], canvases: [canvas], swarm: (drawn) => ({ ...drawn, ...faultFreeConfig, ...change }) };
}

/** Where an operator crashes: the number of the call, and whether before or after it. */
export interface CrashPoint {
  readonly effect: number;
  readonly when: 'Before' | 'After';
}

/** How many calls the operators make in a world in which none of them crashes. */
export async function countOperatorCalls(seed: number, options: SeedOptions): Promise<number> {
  let effects = 0;
  const counts = newCrashPointFilter();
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
export async function runWithCrash(seed: number, point: CrashPoint, options: SeedOptions): Promise<SeedResult> {
  let effects = 0;
  let isCounted = false;
  const counts = newCrashPointFilter();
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
const repetitiveCalls: ReadonlySet<string> = new Set(['takeShard', 'registered']);
const maxRepetitiveCalls = 3;

/** Returns a function that says whether a call of an operator is worth crashing at. */
function newCrashPointFilter(): (client: string, what: string) => boolean {
  const seen = new Map<string, number>();
  return (client, what) => {
    if (!client.startsWith('operator')) return false;
    if (!repetitiveCalls.has(what)) return true;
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
export class PreemptiveEventQueue implements EventQueue {
  /** The number of choice points so far: steps at which another process could have run first. */
  choices = 0;
  readonly #preemptions: Preemptions;
  readonly #behind = new Map<string, number>();
  #events: ScheduledEvent[] = [];

  constructor(preemptions: Preemptions) {
    this.#preemptions = preemptions;
  }

  push(event: ScheduledEvent): void {
    this.#events.push(event);
  }

  pop(): ScheduledEvent | undefined {
    this.#events = this.#events.filter(({ isOff, actor }) => !isOff && !actor.isDead);
    const ioEvents = this.#events.filter(({ kind }) => kind === 'Io');
    // Time passes equally for all, so the timers of a preempted process still fire when they are due.
    let next = ioEvents.length > 0 ? this.#first(ioEvents) : earliest(this.#events);
    if (next === undefined) return undefined;
    const isChoice = !unchanging.test(next.what) && ioEvents.some(({ actor }) => actor !== next?.actor);
    if (isChoice) {
      if (this.#preemptions.includes(this.choices)) {
        this.#behind.set(next.actor.name, this.#behind.size + 1);
        next = this.#first(ioEvents)!;
      }
      this.choices += 1;
    }
    this.#events.splice(this.#events.indexOf(next), 1);
    return next;
  }

  #first(events: readonly ScheduledEvent[]): ScheduledEvent | undefined {
    const rank = ({ actor }: ScheduledEvent): number => this.#behind.get(actor.name) ?? 0;
    return events.reduce<ScheduledEvent | undefined>((first, each) => {
      if (first === undefined) return each;
      const byRank = rank(each) - rank(first);
      return byRank < 0 || (byRank === 0 && isBefore(each, first)) ? each : first;
    }, undefined);
  }
}

function earliest(events: readonly ScheduledEvent[]): ScheduledEvent | undefined {
  return events.reduce<ScheduledEvent | undefined>(
    (first, each) => (first === undefined || isBefore(each, first) ? each : first),
    undefined,
  );
}

/** Runs the world with these preemptions, and also returns the number of choice points. */
export async function runInterleaving(
  seed: number,
  preemptions: Preemptions,
  options: SeedOptions,
): Promise<SeedResult & { readonly choices: number }> {
  const agenda = new PreemptiveEventQueue(preemptions);
  const result = await runSeed(seed, { ...options, agenda });
  return { ...result, choices: agenda.choices };
}
