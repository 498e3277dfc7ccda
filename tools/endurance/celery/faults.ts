// The faults of the Celery endurance test: kills a container, makes a pod vanish, deletes a pod, kills the operator, or
// cuts the connections to the broker.
import { MAX_DEATHS } from '#core/celery/headers/redelivery.ts';
import type { SeededRandom } from '../../simulation/kernel/seeded-random.ts';
import { readCalls } from './journal.ts';
import type { EnduranceEnvironment } from './environment.ts';

type FaultKind = 'kill' | 'vanish' | 'delete' | 'operator' | 'cut';

/**
 * The relative frequency of each fault. After `delete` and `operator` it may take ten minutes until a lost message is
 * detected. `cut` happens only with a broker that supports it.
 */
const weights = {
  All: { kill: 12, vanish: 3, delete: 2, operator: 1, cut: 4 },
  Deaths: { kill: 4, vanish: 1, delete: 0, operator: 0, cut: 2 },
} as const;
export type FaultKinds = keyof typeof weights;

const injectors: Readonly<Record<FaultKind, (environment: EnduranceEnvironment, uid: string) => void | Promise<void>>> =
  {
    kill: ({ runner }, uid) => runner.kill(uid),
    vanish: ({ runner }, uid) => runner.delete(uid, { vanishes: true }),
    delete: ({ runner }, uid) => runner.delete(uid),
    operator: ({ operator }) => operator.kill(),
    cut: ({ broker }) => broker.cut?.(),
  };

/** The pods that have begun a task since their last start. A short run has no time to waste on killing the others. */
function workingPodsOf(environment: EnduranceEnvironment): readonly string[] {
  const text = environment.journal();
  return environment.runner.pods.filter((uid) => text.includes(` ${environment.runner.startOf(uid)} `));
}

/** Whether a task would rightly fail as a poison message if its worker died once more. */
function hasTaskOnLastTry(environment: EnduranceEnvironment): boolean {
  return [...readCalls(environment.journal()).values()].some(
    (calls) =>
      calls.every(({ endedMs }) => endedMs === undefined) &&
      calls.filter(({ start }) => environment.runner.deaths.has(start)).length === MAX_DEATHS - 1,
  );
}

/**
 * Injects one random fault, and returns its kind. Returns undefined if there is no pod, or a task is on its last try.
 */
export async function injectRandomFault(
  environment: EnduranceEnvironment,
  kinds: FaultKinds,
  random: SeededRandom,
): Promise<FaultKind | undefined> {
  const uids = kinds === 'All' ? environment.runner.pods : workingPodsOf(environment);
  if (uids.length === 0 || hasTaskOnLastTry(environment)) return undefined;
  const cut = environment.broker.cut === undefined ? 0 : weights[kinds].cut;
  const kind = random.pickWeighted<FaultKind>({ ...weights[kinds], cut });
  await injectors[kind](environment, random.pick(uids));
  return kind;
}
