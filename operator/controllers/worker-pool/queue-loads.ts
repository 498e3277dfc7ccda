import { defined } from '#core/base/defined.ts';
import { startingByKey } from '#core/scaling/keyed-demand.ts';
import type { QueueLoad } from '#core/scaling/share-demand.ts';
import { startingSoon } from '#core/scaling/starting-soon.ts';
import { parseRules } from '#core/traffic/traffic-rules.ts';
import type { DepthReading } from '../../depths/depth-reading.ts';

interface LoadSources {
  readonly reading: DepthReading;
  readonly poolKeyOf: (podUid: string) => string | undefined;
  readonly tasksPerSlotOf: (queue: string) => number;
}

/** The work that the rules of each queue let begin soon. Queues are left out unless everything about them is known. */
export function loadsOf(queueNames: ReadonlySet<string>, sources: LoadSources): ReadonlyMap<string, QueueLoad> {
  const { waiting, held, taken } = sources.reading;
  const loads = new Map<string, { waiting: number; held: number; inFlight: Map<string, number> }>();
  if (taken === undefined) return loads;
  for (const queue of queueNames) {
    const count = waiting.get(queue);
    if (count !== undefined) loads.set(queue, { waiting: count, held: held.get(queue) ?? 0, inFlight: new Map() });
  }
  for (const { podUid, queue, count } of taken) {
    const inFlight = loads.get(queue)?.inFlight;
    if (inFlight === undefined) continue;
    const key = sources.poolKeyOf(podUid) ?? '';
    inFlight.set(key, (inFlight.get(key) ?? 0) + count);
  }
  return new Map([...loads].map(([queue, load]) => [queue, limited(queue, load, sources)]));
}

function limited(queue: string, load: QueueLoad, { reading, tasksPerSlotOf }: LoadSources): QueueLoad {
  const stored = reading.rules?.get(queue);
  if (stored === undefined) return load;
  const [rules, lines] = [parseRules(stored.text), reading.lines?.get(queue)];
  if (rules.byKey === undefined) return startingSoon(load, rules, stored.nextInMs);
  const byKey = startingByKey(load, { rules: rules.byKey, lines, tasksPerSlot: tasksPerSlotOf(queue) });
  const soon = startingSoon(byKey, rules, stored.nextInMs);
  // Merged messages pass the limits of their queue. A worker also sorts what the operator cannot.
  const needsOne = lines?.hasMerged === true || (load.waiting > 0 && reading.untended?.has(queue) === true);
  return needsOne ? { ...soon, waiting: Math.max(1, soon.waiting) } : soon;
}

/** How many expected tasks the rules of a queue let begin at once. They may all have one key. */
export function mostStartsOf(reading: DepthReading, queue: string, inFlight: QueueLoad['inFlight']): number {
  const rules = parseRules(reading.rules?.get(queue)?.text ?? '');
  const ofKey = defined({ maxInFlight: rules.byKey?.maxInFlight, everyMs: rules.byKey?.everyMs });
  const all = startingSoon({ waiting: Number.MAX_SAFE_INTEGER, held: 0, inFlight }, rules, 0);
  return startingSoon({ ...all, inFlight: new Map() }, ofKey, 0).waiting;
}
