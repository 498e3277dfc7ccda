// Planted bugs, which the simulation must detect, in how workers claim the steps of worker-driven runs, and in how the
// engine takes such a run over.
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { RunInspector } from '#operator/worker-driven-runs/run-inspector.ts';
import { MemoryRecordStore } from '../stores/memory-record-store.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import { drivenWorlds } from './targeted-faults.ts';

const promoted = drivenWorlds([], { promotions: 1 });
const store = MemoryRecordStore.prototype;

export const takeoverBugs: Readonly<Record<string, PlantedBug>> = {
  claimIgnored: {
    what: 'a worker continues a canvas that the engine has taken over',
    within: 20,
    options: { ...promoted, spoil: () => grantedInsteadOf('TakenOver') },
  },
  duplicateContinues: {
    what: 'a step that is delivered again after its end sends the next one again',
    within: 20,
    options: { ...drivenWorlds(['WorkerDiesBeforeAck']), spoil: () => grantedInsteadOf('Duplicate') },
  },
  oneTripUnclaimed: {
    what: 'the script that ends a step in one trip sends the next one although its claim is refused',
    within: 20,
    options: {
      ...drivenWorlds(['WorkerDiesBeforeAck'], { promotions: 1, oneTripSteps: 1 }),
      spoil: () =>
        patchMethod(
          store,
          'claimIfFirst',
          (claimIfFirst) =>
            function (this: MemoryRecordStore, claim, resultIds) {
              claimIfFirst.call(this, claim, resultIds);
              return true;
            },
        ),
    },
  },
  notFrozen: {
    what: 'a record still grants claims while the engine takes its run over',
    within: 50,
    options: { ...drivenWorlds(['Slow'], { promotions: 1 }), spoil: withoutFreeze },
  },
  takenOverUnbegun: {
    what: 'the engine gets a run as if its workers had sent nothing',
    within: 20,
    options: { ...promoted, ports: restoringUnbegun },
  },
  lostStepUnnoticed: {
    what: 'the audit does not search for the messages of silent steps',
    within: 20,
    options: {
      ...drivenWorlds(['MessageVanishes']),
      spoil: () => patchMethod(RunInspector.prototype, 'search', () => () => Promise.resolve()),
    },
  },
};

function grantedInsteadOf(refusal: 'TakenOver' | 'Duplicate'): () => void {
  return patchMethod(
    store,
    'claim',
    (claim) =>
      async function (this: MemoryRecordStore, request) {
        const verdict = await claim.call(this, request);
        return verdict === refusal ? 'Granted' : verdict;
      },
  );
}

function withoutFreeze(): () => void {
  return patchMethod(
    store,
    'freeze',
    () =>
      async function (this: MemoryRecordStore, name, pin) {
        const [record] = await this.read([name]);
        return record && { record, pin };
      },
  );
}

function restoringUnbegun(ports: RunPorts): RunPorts {
  const restore: RunPorts['store']['restore'] = (run, request) =>
    ports.store.restore(run, { ...request, slots: new Uint8Array(request.slots.length), kept: new Map() });
  return { ...ports, store: { ...ports.store, restore } };
}
