// Reads the workers of a fleet that is too large for one call of `read-depths.lua`, since a script blocks all other
// clients. A pod's cordon, lease and unacked sets are read atomically, and the shared hash after all cordons. A cordoned
// pod claims nothing, so one that seems idle is idle (`docs/decisions/0024-pods-are-cordoned-before-scale-down.md`).
import { podUidOf } from '../../unacked-set.ts';
import type { FlatReply } from './parse-depths.ts';

export const PODS_PER_CALL = 200;

/** The script's reply about some pods. */
export interface PodsReply {
  readonly books: readonly FlatReply[];
  readonly leases: readonly string[];
  readonly resting: FlatReply;
  readonly ejections: readonly string[];
}

/** Reads these pods, and the unacked sets of these names, also if they belong to other pods. */
export async function readSlices(
  readSlice: (request: object) => Promise<PodsReply & { readonly pods: number }>,
  podUids: readonly string[],
  setNames: readonly string[],
): Promise<PodsReply> {
  const [namesByPod, known] = [Map.groupBy(setNames, podUidOf), new Set(podUids)];
  const otherUids = [...namesByPod.keys()].filter((uid) => !known.has(uid));
  const sets = [...podUids, ...otherUids].map((uid) => namesByPod.get(uid) ?? []);
  const slices: PodsReply[] = [];
  // One call at a time, because Redis may run pipelined calls without serving other clients in between.
  for (let at = 0; at < sets.length;) {
    const end = at + PODS_PER_CALL;
    const slice = await readSlice({ podUids: podUids.slice(at, end), sets: sets.slice(at, end) });
    slices.push(slice);
    at += slice.pods;
  }
  return {
    books: slices.flatMap(({ books }) => books),
    leases: slices.flatMap(({ leases }) => leases),
    resting: slices.flatMap(({ resting }) => resting),
    ejections: slices.flatMap(({ ejections }) => ejections),
  };
}
