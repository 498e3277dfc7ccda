import type { AdvanceResponse, AdvanceRequest } from '#core/runs/workflow/state/advance.ts';
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import type { Lease } from '#io/kube/lease.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, objectPath, resources } from '#io/kube/resource.ts';
import { RunStoreUnavailable, type RunKey, type RunStore } from '#io/runs/run-store.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import type { PlantedBug } from './planted-bug.ts';
import { immutableChain } from './recovery-bugs.ts';
import { namespace } from '../world-context.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { withLongApiOutage } from '../world-config/with-long-api-outage.ts';

/**
 * Planted bugs, which the simulation must detect, in leader election, in fencing, and in what a leader writes to the
 * API server.
 */
export const leaderBugs: Readonly<Record<string, PlantedBug>> = {
  deafLeader: {
    what: 'a renewal that fails counts as one: whoever lost its Lease leads on',
    within: 200,
    options: { kinds: ['OperatorPause', 'TwoLeaders'], swarm: withLease, lease: ignoreFailedRenewals },
  },
  unfenced: {
    what: 'whoever has lost its Lease and does not know yet decides with the fence of its successor',
    within: 500,
    options: { kinds: [], swarm: withFrequentLeaseLoss, canvases: [immutableChain(30)], ports: unfenced },
  },
  needsApiServer: {
    what: 'a leader that is cut off from the API server never finds its fencing tokens, and steps down',
    within: 20,
    options: { ...withLongApiOutage({ flushesRedis: false }), ports: withoutFences },
  },
  trustsFenceNumbers: {
    what: 'a leader that is cut off takes the tokens in a flushed Redis for its own, and notices no loss',
    within: 20,
    options: { ...withLongApiOutage({ flushesRedis: true }), ports: trustingFences },
  },
  eventPerTask: {
    what: 'an event tells of each task that has ended',
    within: 100,
    options: { kinds: [], kube: eventPerTask },
  },
};

function withLease(drawn: SwarmConfig): SwarmConfig {
  return { ...drawn, hasLease: true, operators: 2, taskMs: 300 };
}

/** The Lease is deleted repeatedly while a run changes all the time. */
function withFrequentLeaseLoss(drawn: SwarmConfig): SwarmConfig {
  const strengths: SwarmConfig['strengths'] = new Map([['TwoLeaders', 6]]);
  return { ...withLease(drawn), strengths, taskMs: 100, faultsEndMs: 2_000, pool: undefined };
}

function ignoreFailedRenewals(lease: Lease): Lease {
  const renew = (): Promise<boolean> =>
    lease.renew().then(
      () => true,
      () => true,
    );
  return withMethods(lease, { renew });
}

function unfenced(ports: RunPorts): RunPorts {
  const { store } = ports;
  // Higher than any fence that is issued, so the write is never refused.
  const advance = (run: RunKey, request: AdvanceRequest): Promise<AdvanceResponse> =>
    store.advance(run, { ...request, fence: request.fence + 1_000_000 });
  return { ...ports, store: withMethods<RunStore>(store, { advance }) };
}

function withoutFences(ports: RunPorts): RunPorts {
  const fences = (): Promise<never> => Promise.reject(new RunStoreUnavailable('no answer'));
  return { ...ports, store: withMethods<RunStore>(ports.store, { fences }) };
}

function trustingFences({ store, fencing, ...ports }: RunPorts): RunPorts {
  const { holder, isCutOff } = fencing!;
  const fences: RunStore['fences'] = async (count) =>
    (await store.fences(count)).map(({ fence }) => ({ fence, taken: { fence, holder } }));
  return {
    ...ports,
    store: withMethods(store, { fences }),
    fencing: { holder, isCutOff, onDataLoss: () => undefined },
  };
}

interface WorkflowObject extends KubeObject {
  readonly status?: { readonly done?: number };
}

function eventPerTask(client: KubeClient): KubeClient {
  const reported = new Map<string, number>();
  const writeEventsFor = async (name: string): Promise<void> => {
    const path = objectPath(resources.workflows, { namespace, name });
    const { metadata, status } = JSON.parse(await client.call({ method: 'GET', path })) as WorkflowObject;
    const { uid = '' } = metadata;
    const done = status?.done ?? 0;
    for (let nth = reported.get(uid) ?? 0; nth < done; nth += 1) {
      const body = JSON.stringify(anEvent(`${name}.${uid}.${String(nth)}`, { name, uid }));
      await client.call({ method: 'POST', path: collectionPath(resources.events, namespace), body });
    }
    reported.set(uid, done);
  };
  const call = async (request: KubeRequest): Promise<string> => {
    const response = await client.call(request);
    const [, name] = /\/workflows\/([^/]+)\/status$/.exec(request.path) ?? [];
    if (name !== undefined) void writeEventsFor(name).catch(() => undefined);
    return response;
  };
  return withMethods(client, { call });
}

function anEvent(name: string, regarding: object): object {
  return {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { name },
    regarding,
    eventTime: '2026-01-01T00:00:00.000000Z',
    type: 'Normal',
    reason: 'TaskEnded',
    action: 'Run',
    note: 'a task',
    reportingController: 'arpeggio.dev/operator',
    reportingInstance: 'operator',
  };
}

/** Returns a proxy of the object in which some methods are replaced. */
function withMethods<T extends object>(original: T, methods: Partial<T>): T {
  return new Proxy(original, {
    get: (target, name) => {
      const value: unknown = Reflect.get(methods, name) ?? Reflect.get(target, name);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}
