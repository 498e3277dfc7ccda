import {
  newCache,
  sleep,
  startWorkflow,
  type TestCache,
  type TestedCall,
  type TestedRun,
} from '#cli/testing/testing-api.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { current } from '#worker/tasks/context.ts';
import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';
import type { Entries } from './cache-model.ts';
import { callText, differences, factsOfCall, type Call, type Fact } from './facts.ts';
import type { Element, Graph } from './graph.ts';
import { Model, type StopTime } from './model.ts';
import { behaviourOf, taskNames } from './stub-tasks.ts';
import { Timeline, type Step } from './timeline.ts';

/** How many orders of simultaneous steps are tried before a difference counts. */
const mostOrders = 3000;

interface Seen {
  readonly startMs: number;
  readonly endMs: number;
  readonly calls: readonly Call[];
  readonly facts: readonly Fact[];
}

export interface Comparison {
  /** Empty if every submission went as the model says. */
  readonly differences: readonly string[];
  readonly occurred: readonly string[];
}

/** Submits the graphs one after the other with one cache, to the real engine and to the model. */
export async function compare(submissions: readonly Graph[]): Promise<Comparison> {
  const cache = newCache();
  const occurred: string[] = [];
  let entries: Entries = new Map();
  let startMs = 0;
  for (const graph of submissions) {
    const seen = await runForReal(graph, cache, startMs);
    const { model, wrong } = await closestModel(graph, entries, seen);
    const told = wrong.map(({ atMs, text, errors = [] }) => `${atMs} ms, ${text} ${errors.join(' or ')}`);
    if (told.length > 0) return { differences: [JSON.stringify(graph), ...told], occurred };
    occurred.push(...model.occurred, ...(startMs > 0 && model.occurred.has('hit') ? ['hit in a second run'] : []));
    entries = model.cache.entries;
    startMs = seen.endMs + 1000;
  }
  return { differences: [], occurred };
}

const epochMs = Date.UTC(2026, 0, 1);

async function runForReal(graph: Graph, cache: TestCache, startMs: number): Promise<Seen> {
  let run: TestedRun | undefined = undefined;
  const nowMs = (): number => startMs + (run?.clock.elapsedMs ?? 0);
  const ends: number[] = [];
  const standIn =
    (task: string) =>
    async (...args: unknown[]) => {
      const place = ends.push(Infinity) - 1;
      const { ms, result } = behaviourOf(task, args, decodeTaskId(current().request.id)?.attempt ?? 0);
      await sleep(ms).finally(() => (ends[place] = nowMs()));
      if (result === undefined) throw new RangeError('as planned');
      return result;
    };
  const tasks = Object.fromEntries(taskNames.map((task) => [task, standIn(task)]));
  run = await startWorkflow(graph, { tasks, cache, startAt: new Date(epochMs + startMs) });
  await run.finish();
  const endMs = nowMs();
  const calls = run.calls.map((call, place) => ({
    ...call,
    ...withoutIds(call),
    path: call.path.replaceAll('.each', ''),
    atMs: call.at.getTime() - epochMs,
    endMs: ends[place]!,
  }));
  const ending = run.state === 'Succeeded' ? `Succeeded with ${JSON.stringify(run.result)}` : run.state;
  const states = pathsIn(graph, 'spec').map((path) => `${path} is ${run.stateOf(path)}`);
  const facts = [...calls.flatMap(factsOfCall), ...[ending, ...states].map((text) => ({ atMs: endMs, text }))];
  return { startMs, endMs, calls, facts };
}

function withoutIds({ task, args }: TestedCall): Partial<Call> {
  if (task === 'errback') return { args: [], errors: [(args[1] as { exc_type: string }).exc_type] };
  if (task !== 'cleanUp') return {};
  const { state, failed } = args[0] as { state: string; failed: string[] };
  return { args: [state, failed.length] };
}

/** The paths of the elements within this one that are outside of maps. */
function pathsIn({ chain = [], group = [], chord }: Element, path: string): string[] {
  const lists = { chain, group, 'chord.header': chord?.header ?? [] };
  const parts = Object.entries(lists).flatMap(([key, list]) => list.map((part, n) => ({ part, at: `${key}[${n}]` })));
  if (chord !== undefined) parts.push({ part: chord.body, at: 'chord.body' });
  return parts.flatMap(({ part, at }) => [`${path}.${at}`, ...pathsIn(part, `${path}.${at}`)]);
}

const keyOf = ({ atMs, kind, path, items }: Step): string => `${atMs} ${kind} ${path} ${items.join('.')}`;

/**
 * The manual leaves open which of two steps at the same moment comes first: two equal calls with `cache`, say, or a
 * failure and the begin of another member. So this looks for an order in which the model does exactly what was seen.
 * It changes the order at or before the first difference, and keeps each change that makes nothing worse.
 */
async function closestModel(graph: Graph, entries: Entries, seen: Seen) {
  const chance = new SeededRandom(1, 'orders');
  let best = await runModel(graph, entries, seen, new Map());
  for (let tries = 0; tries < mostOrders && best.wrong.length > 0; tries += 1) {
    const { firstMs } = best;
    const ties = best.ties.filter(({ atMs }) => atMs <= firstMs);
    if (ties.length === 0) break;
    const moment = (chance.happens(0.5) ? ties.at(-1)! : chance.pick(ties)).atMs;
    const steps = ties.filter(({ atMs }) => atMs === moment);
    const ranks = new Map(best.ranks);
    for (let left = chance.between(1, 3); left > 0; left -= 1) ranks.set(keyOf(chance.pick(steps)), 4 * chance.next());
    const next = await runModel(graph, entries, seen, ranks);
    if (next.firstMs > firstMs || (next.firstMs === firstMs && next.wrong.length <= best.wrong.length)) best = next;
  }
  return best;
}

/** Each call that was seen answers once, because equal calls in two inner maps look alike. */
function stopTimesOf({ calls }: Seen): StopTime {
  const left = calls.toSorted((a, b) => a.endMs - b.endMs);
  return (text, beganMs, askedMs) => {
    const at = left.findIndex((call) => call.atMs === beganMs && call.endMs >= askedMs && callText(call) === text);
    const isSoon = at >= 0 && left[at]!.endMs < askedMs + 1000;
    return isSoon ? left.splice(at, 1)[0]!.endMs : askedMs;
  };
}

async function runModel(graph: Graph, entries: Entries, seen: Seen, ranks: ReadonlyMap<string, number>) {
  // The first guess is that the calls which were seen came before the others of their moment.
  const begun = new Set(seen.calls.map(({ atMs, path, item, attempt }) => `${atMs} ${path} ${item} ${attempt}`));
  const guess = ({ atMs, kind, path, items, attempt }: Step) =>
    ['ask', 'send'].includes(kind) && begun.has(`${atMs} ${path} ${items.at(-1)} ${attempt}`) ? 2.5 : undefined;
  const time = new Timeline(seen.startMs, (step) => ranks.get(keyOf(step)) ?? guess(step));
  const model = new Model(time, entries, stopTimesOf(seen));
  await Promise.all([model.run(graph), time.run()]);
  const states = pathsIn(graph, 'spec').map((path) => `${path} is ${model.ends.get(path)?.state ?? 'Skipped'}`);
  const wrong = differences([...model.facts, ...states.map((text) => ({ atMs: time.nowMs, text }))], seen.facts);
  return { model, ranks, wrong, ties: time.ties, firstMs: wrong[0]?.atMs ?? Infinity };
}
