import { completeMoves, noPartitions } from '#core/resources/partitions.ts';
import { SharedLease } from '#io/kube/shared-lease.ts';
import { partitionTimes } from '#operator/partitions/hold-partition.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';

/** Planted bugs, which the simulation must detect, in how several operators partition the namespaces. */
export const partitionBugs: Readonly<Record<string, PlantedBug>> = {
  takenAtOnce: {
    what: 'a namespace moves before its operator has stopped working there',
    within: 20,
    options: { kinds: [], operators: 4, spoil: movingImmediately },
  },
  neverSpread: {
    what: 'an operator that joins gets no work',
    within: 20,
    options: { kinds: [], operators: 2, spoil: neverSpreading },
  },
  freedBesideOthers: {
    what: 'an operator that stops frees the Lease, so that another can lead in all namespaces beside those that work',
    within: 20,
    options: { kinds: [], operators: 2, spoil: freeing },
  },
};

function movingImmediately(): () => void {
  const change = Reflect.get(SharedLease.prototype, 'change');
  SharedLease.prototype.change = function (next) {
    return change.call(this, completeMoves(next, [...next.moves.keys()]));
  };
  return () => (SharedLease.prototype.change = change);
}

function neverSpreading(): () => void {
  const original = { ...partitionTimes };
  Object.assign(partitionTimes, { rebalanceAfterMs: Infinity });
  return () => Object.assign(partitionTimes, original);
}

function freeing(): () => void {
  const release = Reflect.get(SharedLease.prototype, 'release');
  SharedLease.prototype.release = async function () {
    await this.refresh();
    await this.change(noPartitions);
  };
  return () => (SharedLease.prototype.release = release);
}
