// Planted bugs in cost accounting, which the simulation must detect. Each one patches a method of the product while a
// world runs.
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';
import { CostAggregator } from '#operator/reporting/cost/cost-aggregator.ts';
import { CostWriter } from '#operator/reporting/cost/cost-writer.ts';
import { AttemptEventBatcher } from '#worker/runtime/reporting/attempt-event-batcher.ts';
import type { FaultKind } from '../kernel/faults.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import { patchMethod } from '../bugs/patch-method.ts';

function bug(what: string, kinds: readonly FaultKind[], spoil: () => () => void): PlantedBug {
  return { what, within: 30, options: { costs: true, kinds, spoil } };
}

/** All but the last show only after a fault. */
export const costBugs: Readonly<Record<string, PlantedBug>> = {
  bookedAgain: bug('a new operator books the last five seconds of each pod again', ['OperatorCrash'], chargeTwice),
  notesDropped: bug('the notes of a turn that failed are not read again', ['RequestLost'], dropEventsOfFailedPass),
  accountsLost: bug(
    'a turn that is repeated writes its sums, and not how far they reach',
    ['RedisFull', 'AnswerLost'],
    accountsLost,
  ),
  gapUntold: bug('a worker neither counts its batches nor says that it lost some', ['RedisFull'], hideLostBatches),
  neverSettled: bug('the cost of a run is not written to its status', [], () =>
    patchMethod(CostWriter.prototype, 'write', () => () => Promise.resolve()),
  ),
};

function chargeTwice(): () => void {
  const begun = new WeakSet<CostAggregator>();
  return patchMethod(CostAggregator.prototype, 'contextOf', (real) => {
    return function (this: CostAggregator, namespace, kept, isBusy) {
      const accounts = kept.accounts.bind(kept);
      kept.accounts = async (pods) => {
        const all = [...(await accounts(pods))];
        if (begun.has(this)) return new Map(all);
        begun.add(this);
        return new Map(all.map(([name, each]) => [name, { ...each, bookedUntilMs: each.bookedUntilMs - 5_000 }]));
      };
      return real.call(this, namespace, kept, isBusy);
    };
  });
}

function dropEventsOfFailedPass(): () => void {
  return patchMethod(AttemptEventReader.prototype, 'take', (real) => {
    return async function (this: AttemptEventReader) {
      const pass = await real.call(this);
      return pass.isRepeated ? { ...pass, batches: [] } : pass;
    };
  });
}

function accountsLost(): () => void {
  return patchMethod(AttemptEventReader.prototype, 'finish', (real) => {
    return async function (this: AttemptEventReader, pass, progress, writes) {
      const sums = writes.filter(([, key]) => !String(key).endsWith(':pods'));
      return real.call(this, pass, progress, pass.isRepeated ? sums : writes);
    };
  });
}

function hideLostBatches(): () => void {
  return patchMethod(AttemptEventBatcher.prototype, 'make', (real) => {
    return function (this: AttemptEventBatcher, ...args) {
      return real.apply(this, args).map(({ lostSinceMs: _lost, ...batch }) => ({ ...batch, serial: 0 }));
    };
  });
}
