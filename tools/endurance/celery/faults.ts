// The faults of the Celery endurance test: kills a container, makes a pod vanish, deletes a pod, kills the operator, or
// cuts the connections to the broker.
import { MAX_DEATHS } from '#core/celery/redelivery.ts';
import type { Chance } from '../../simulation/kernel/chance.ts';
import { readCalls } from './journal.ts';
import type { Place } from './place.ts';

type Kind = 'kill' | 'vanish' | 'delete' | 'operator' | 'cut';

/**
 * The relative frequency of each fault. After `delete` and `operator` it may take ten minutes until a lost message is
 * detected. `cut` happens only with a broker that supports it.
 */
const weights = {
  All: { kill: 12, vanish: 3, delete: 2, operator: 1, cut: 4 },
  Deaths: { kill: 4, vanish: 1, delete: 0, operator: 0, cut: 2 },
} as const;
export type FaultKinds = keyof typeof weights;

const acts: Readonly<Record<Kind, (place: Place, uid: string) => void | Promise<void>>> = {
  kill: ({ runner }, uid) => runner.kill(uid),
  vanish: ({ runner }, uid) => runner.delete(uid, { vanishes: true }),
  delete: ({ runner }, uid) => runner.delete(uid),
  operator: ({ operator }) => operator.kill(),
  cut: ({ broker }) => broker.cut?.(),
};

/** The pods that have begun a task since their last start. A short run has no time to waste on killing the others. */
function workingOf(place: Place): readonly string[] {
  const text = place.journal();
  return place.runner.pods.filter((uid) => text.includes(` ${place.runner.startOf(uid)} `));
}

/** Whether a task would rightly fail as a poison message if its worker died once more. */
function hasTaskOnLastTry(place: Place): boolean {
  return [...readCalls(place.journal()).values()].some(
    (calls) =>
      calls.every(({ endedMs }) => endedMs === undefined) &&
      calls.filter(({ start }) => place.runner.deaths.has(start)).length === MAX_DEATHS - 1,
  );
}

/**
 * Injects one random fault, and returns its kind. Returns undefined if there is no pod, or a task is on its last try.
 */
export async function causeFault(place: Place, kinds: FaultKinds, chance: Chance): Promise<Kind | undefined> {
  const uids = kinds === 'All' ? place.runner.pods : workingOf(place);
  if (uids.length === 0 || hasTaskOnLastTry(place)) return undefined;
  const cut = place.broker.cut === undefined ? 0 : weights[kinds].cut;
  const kind = chance.weighed<Kind>({ ...weights[kinds], cut });
  await acts[kind](place, chance.pick(uids));
  return kind;
}
