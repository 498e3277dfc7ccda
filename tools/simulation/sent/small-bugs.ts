import type { ObjectlessStore } from '#io/objectless/objectless-store.ts';
import type { SmallWrite } from '#io/objectless/small-run-store.ts';
import type { RunPorts } from '#operator/runs/ports/run-ports.ts';
import { Alarms } from '#operator/small-runs/alarms.ts';
import type { PlantedBug } from '../planted-bug.ts';
import { replaced } from '../replaced.ts';
import type { SeedOptions } from '../seed-run.ts';
import { withAimedFaults, type AimedKind } from './aimed-faults.ts';
import { neverMs, type SentSwarm } from './sent-swarm.ts';

const calm = worldsWith([]);
const bursts = worldsWith([], { isBurst: true, cancels: 0 });

/** Bugs of the loop that drives small runs. */
export const smallBugs: Readonly<Record<string, PlantedBug>> = {
  smallWriteMadeTwice: {
    what: 'a write of small runs whose answer was lost is made a second time',
    within: 20,
    options: { ...worldsWith(['AnswerLost']), shelves: madeTwice },
  },
  smallRunsUnfenced: {
    what: 'an old leader goes on writing the small runs',
    within: 20,
    options: { ...worldsWith(['TwoLeaders']), shelves: writing((write) => ({ ...write, from: undefined })) },
  },
  smallLedgerStays: {
    what: 'the ledger does not learn that small runs hold nothing back any more',
    within: 20,
    options: {
      ...bursts,
      shelves: writing((write) => ({ ...write, ledger: write.ledger.filter(([, held]) => held > 0) })),
    },
  },
  smallRunsFlood: {
    what: 'small runs send more than the window allows',
    within: 20,
    options: { ...bursts, ports: (ports) => ({ ...ports, capacityOf: () => 1_000 }) },
  },
  smallAlarmsLate: {
    what: 'a small run wakes a second after its countdown',
    within: 20,
    options: { ...calm, spoil: lateAlarms },
  },
  handedOverUnbegun: {
    what: 'the engine gets a small run as if it had sent nothing',
    within: 20,
    options: { ...worldsWith([], { promotions: 1 }), ports: handingOverUnbegun },
  },
};

function worldsWith(kinds: readonly AimedKind[], change: Partial<SentSwarm> = {}): SeedOptions {
  const small = { canvases: 4, workflowAfterMs: neverMs, maxRunning: undefined, ...change };
  return {
    canvasesSent: true,
    kinds: [],
    swarm: (drawn) => withAimedFaults({ ...drawn, knowsSlots: true, sent: { ...drawn.sent!, ...small } }, kinds),
  };
}

function writing(change: (write: SmallWrite) => SmallWrite): (store: ObjectlessStore) => ObjectlessStore {
  return (store) => ({ ...store, writeSmall: (write) => store.writeSmall(change(write)) });
}

/** The store is given its earlier revision back, so it does not know the write again. */
function madeTwice(store: ObjectlessStore): ObjectlessStore {
  const writeSmall: ObjectlessStore['writeSmall'] = (write) =>
    store.writeSmall(write).catch(async (error: unknown) => {
      const { from: to = '', nowMs } = write;
      await store.writeSmall({ from: undefined, to, nowMs, adds: [], changes: [], ends: [], ledger: [] });
      throw error;
    });
  return { ...store, writeSmall };
}

function lateAlarms(): () => void {
  return replaced(
    Alarms.prototype,
    'set',
    (set) =>
      function (this: unknown, run, atMs) {
        set.call(this, run, atMs === undefined ? undefined : atMs + 1_000);
      },
  );
}

function handingOverUnbegun(ports: RunPorts): RunPorts {
  const restore: RunPorts['store']['restore'] = (run, request) =>
    ports.store.restore(run, { ...request, slots: new Uint8Array(request.slots.length), kept: new Map() });
  return { ...ports, store: { ...ports.store, restore } };
}
