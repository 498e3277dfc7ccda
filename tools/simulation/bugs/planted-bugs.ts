// The registry of all planted bugs: deliberate bugs that the simulation must detect, as in mutation testing. The bugs
// of the engine are defined here, and each wraps one of its ports.
import { decodeTaskId, encodeTaskId } from '#core/base/task-id.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { AdvanceResponse, AdvanceRequest, StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { ResultListener, ResultStore } from '#io/results/result-store.ts';
import type { RunKey, RunStore } from '#io/runs/run-store.ts';
import { decodeOutboxEntry, type OutboxEntry } from '#io/brokers/outbox-entry.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { afterFaultBugs } from './after-fault-bugs.ts';
import { brokerBugs } from './broker-bugs.ts';
import { cacheBugs } from './cache-bugs.ts';
import { costBugs } from '../cost/cost-bugs.ts';
import { workerDeathBugs } from './worker-death-bugs.ts';
import { escalationBugs } from './escalation-bugs.ts';
import { startAheadBugs } from '../pools/start-ahead-bugs.ts';
import { pauseBugs } from '../pools/pause-bugs.ts';
import { poolBugs } from '../pools/pool-bugs.ts';
import { queueLimitBugs } from '../pools/queue-limit-bugs.ts';
import { weightBugs } from '../pools/weight-bugs.ts';
import { keyBugs } from '../keyed-queues/key-bugs.ts';
import { leaderBugs } from './leader-bugs.ts';
import { clockBugs } from './clock-bugs.ts';
import { runLimitBugs } from './run-limit-bugs.ts';
import { listBugs } from '../world-config/long-lists.ts';
import type { PlantedBug } from './planted-bug.ts';
import { immutableChain, recoveryBugs } from './recovery-bugs.ts';
import { progressBugs } from './progress-bugs.ts';
import { canvasBugs } from '../sent-canvases/canvas-bugs.ts';
import { takeoverBugs } from '../sent-canvases/takeover-bugs.ts';
import { partitionBugs } from '../partitions/partition-bugs.ts';
import { fairnessBugs } from './fairness-bugs.ts';
import { signalBugs } from './signal-bugs.ts';

/** By name, as `npm run simulate -- --bug NAME` takes it. */
export const plantedBugs: Readonly<Record<string, PlantedBug>> = {
  counterJoin: {
    what: 'a join counts answers: one that is heard twice stands for a member that has not answered',
    within: 500,
    options: { kinds: ['HintRepeated'], ports: counterJoin },
  },
  missingDedupe: {
    what: 'what is heard twice is acted upon twice: the messages that followed are sent again',
    within: 300,
    options: { kinds: ['HintRepeated'], canvases: [immutableChain(6)], ports: missingDedupe },
  },
  ackBeforeRecord: {
    what: 'the outbox is emptied before its messages are published',
    within: 1_000,
    // There must be an outbox, and a moment in which to crash.
    options: {
      kinds: ['OperatorCrash'],
      ports: ackBeforeRecord,
      canvases: [immutableChain(20)],
      swarm: (drawn) => ({
        ...drawn,
        isElsewhere: true,
        latencyMs: 10,
        taskMs: 1,
        faultsEndMs: 2_000,
        pool: undefined,
      }),
    },
  },
  staleRead: {
    what: 'the run is read from a replica that lags, and written without comparing revisions',
    within: 500,
    options: { kinds: ['AnswerLost', 'OperatorCrash'], ports: staleRead },
  },
  edgeTriggeredFinish: {
    what: 'only what is heard counts: nobody looks for results that no hint told of',
    within: 300,
    options: { kinds: ['HintLost'], ports: edgeTriggered },
  },
  nonAtomicPublish: {
    what: 'the record is written first and the message sent afterwards, with nothing that remembers it',
    within: 500,
    options: { kinds: ['OperatorCrash', 'RequestLost', 'AnswerLost'], ports: nonAtomicPublish },
  },
  recordLater: {
    what: 'messages are sent first and recorded afterwards',
    within: 500,
    options: { kinds: ['OperatorCrash', 'RequestLost', 'AnswerLost'], ports: recordLater },
  },
  talkative: {
    what: 'what a task returned is written to the log',
    within: 100,
    options: { kinds: [], ports: loggingResults },
  },
  ...poolBugs,
  ...startAheadBugs,
  ...pauseBugs,
  ...queueLimitBugs,
  ...keyBugs,
  ...weightBugs,
  ...runLimitBugs,
  ...clockBugs,
  ...cacheBugs,
  ...listBugs,
  ...costBugs,
  ...progressBugs,
  ...canvasBugs,
  ...takeoverBugs,
  ...leaderBugs,
  ...partitionBugs,
  ...fairnessBugs,
  ...brokerBugs,
  ...escalationBugs,
  ...workerDeathBugs,
  ...recoveryBugs,
  ...signalBugs,
  ...afterFaultBugs,
};

/** Returns a proxy of the store in which some methods are replaced. */
function storeWith(store: RunStore, changes: Partial<RunStore>): RunStore {
  return new Proxy(store, {
    get: (target, name) => (Reflect.get(changes, name) as unknown) ?? (Reflect.get(target, name) as unknown),
  });
}

function resultsWith(ports: RunPorts, changes: Partial<ResultStore>): RunPorts {
  const { results } = ports;
  const all: ResultStore = {
    store: (writes) => results.store(writes),
    read: (ids) => results.read(ids),
    preview: (ids) => results.preview(ids),
    forget: (ids, options) => results.forget(ids, options),
    subscribe: (listener, options) => results.subscribe(listener, options),
    ...changes,
  };
  return { ...ports, results: all };
}

/** Wraps a listener, and calls `repeated` for each result that it has received before. */
function withRepeatHook(listener: ResultListener, repeated: (id: string, text: string) => void): ResultListener {
  const received = new Set<string>();
  return {
    missed: () => listener.missed(),
    onResult: (id, text) => {
      listener.onResult(id, text);
      if (received.has(id)) repeated(id, text);
      received.add(id);
    },
  };
}

function counterJoin(ports: RunPorts): RunPorts {
  return resultsWith(ports, {
    subscribe: (listener, options) =>
      ports.results.subscribe(
        withRepeatHook(listener, (id) => {
          const fields = decodeTaskId(id);
          if (fields === undefined) return;
          const other = encodeTaskId({ ...fields, step: fields.step + 1, attempt: 0 });
          const resultText = 'null' as JsonText;
          listener.onResult(other, encodeResultMeta({ id: other, status: 'SUCCESS', resultText, dateDone: null }));
        }),
        options,
      ),
  });
}

function missingDedupe(ports: RunPorts): RunPorts {
  let last: readonly OutboxEntry[] = [];
  const advance = async (run: RunKey, request: AdvanceRequest): Promise<AdvanceResponse> => {
    const response = await ports.store.advance(run, request);
    if (request.records.length > 0) last = messagesOf(request);
    return response;
  };
  const { results, store } = ports;
  const subscribe: ResultStore['subscribe'] = (listener, options) =>
    results.subscribe(
      withRepeatHook(listener, () => void ports.broker.publish(last).catch(() => undefined)),
      options,
    );
  return { ...resultsWith(ports, { subscribe }), store: storeWith(store, { advance }) };
}

function messagesOf({ publishes }: AdvanceRequest): readonly OutboxEntry[] {
  return publishes.map(({ dispatch }) => {
    return dispatch.by === 'Outbox' ? decodeOutboxEntry(dispatch.entry) : dispatch;
  });
}

function ackBeforeRecord(ports: RunPorts): RunPorts {
  const advance = async (run: RunKey, request: AdvanceRequest): Promise<AdvanceResponse> => {
    const response = await ports.store.advance(run, request);
    const entries = request.publishes.flatMap(({ dispatch }) => (dispatch.by === 'Outbox' ? [dispatch.entry] : []));
    if (response.ok && entries.length > 0) await ports.store.clearOutbox(run, entries);
    return response;
  };
  return { ...ports, store: storeWith(ports.store, { advance }) };
}

function staleRead(ports: RunPorts): RunPorts {
  const { store } = ports;
  const seen = new Map<string, StoredRun>();
  return {
    ...ports,
    store: storeWith(store, {
      read: async (run) => {
        const now = await store.read(run);
        const before = seen.get(run.uid) ?? now;
        if (now !== undefined) seen.set(run.uid, now);
        return before === undefined || now === undefined ? now : { ...before, head: now.head };
      },
      advance: async (run, request) => {
        const now = await store.read(run);
        if (now !== undefined) seen.set(run.uid, now);
        return store.advance(run, { ...request, rev: now?.head.rev ?? request.rev });
      },
    }),
  };
}

function edgeTriggered(ports: RunPorts): RunPorts {
  return resultsWith(ports, { preview: (ids) => Promise.resolve(ids.map(() => undefined)) });
}

function nonAtomicPublish(ports: RunPorts): RunPorts {
  return publishingSeparately(ports, async (record, send) => {
    const response = await record();
    if (response.ok) await send();
    return response;
  });
}

function recordLater(ports: RunPorts): RunPorts {
  return publishingSeparately(ports, async (record, send) => {
    await send();
    return record();
  });
}

/** Records and publishes in two calls, where the real script does both atomically. */
function publishingSeparately(
  ports: RunPorts,
  both: (record: () => Promise<AdvanceResponse>, send: () => Promise<void>) => Promise<AdvanceResponse>,
): RunPorts {
  const advance = (run: RunKey, request: AdvanceRequest): Promise<AdvanceResponse> => {
    if (request.publishes.length === 0) return ports.store.advance(run, request);
    const published = request.publishes.map(({ at, slot }) => ({ at, slot }));
    const recording = { ...request, records: [...request.records, ...published], publishes: [] };
    return both(
      () => ports.store.advance(run, recording),
      () => ports.broker.publish(messagesOf(request)),
    );
  };
  return { ...ports, store: storeWith(ports.store, { advance }) };
}

function loggingResults(ports: RunPorts): RunPorts {
  return resultsWith(ports, {
    subscribe: (listener, options) =>
      ports.results.subscribe(
        {
          missed: () => listener.missed(),
          onResult: (id, text) => {
            ports.log.info({ id, text }, 'heard a result');
            listener.onResult(id, text);
          },
        },
        options,
      ),
  });
}
