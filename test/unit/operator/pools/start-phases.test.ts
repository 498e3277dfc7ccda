import { describe, expect, test } from 'vitest';
import { attachContainer } from '#core/celery/launcher-protocol.ts';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { ObservedPool } from '#core/reports/why/why.ts';
import type { StartPhase } from '#core/resources/worker-pool/start-phases.ts';
import { PodStartTimer } from '#operator/controllers/worker-pool/pod-start-timer.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { trimPod } from '#operator/observed/trim-pod.ts';
import { startPhaseOf } from '#operator/observed/workers/start-phase.ts';

const node = { phase: 'Node' } as const;
const loading = { phase: 'Loading' } as const;
const image = (container: string) => ({ phase: 'Image', container }) as const;
const weights = { phase: 'InitContainer', container: 'weights' } as const;
const server = { phase: 'Server', container: 'vllm' } as const;

describe('the phase of a pod with a proxy, an init container and a server', () => {
  const waits = { state: { waiting: { reason: 'PodInitializing' } } };
  const runs = { state: { running: {} } };
  const started = { ...runs, started: true };
  const ready = { ...started, ready: true };
  const ended = { state: { terminated: { exitCode: 0 } } };
  const failed = { state: { terminated: { exitCode: 1 } } };
  const crashed = { state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: failed.state };
  const initContainers = [
    { name: 'proxy', restartPolicy: 'Always' },
    { name: 'weights' },
    { name: 'vllm', restartPolicy: 'Always' },
  ];

  function podWith(states: readonly object[], spec: Pod['spec'] = { nodeName: 'gpu-1', initContainers }): Pod {
    const statuses = [...initContainers, { name: 'worker' }].map(({ name }, at) => ({
      name,
      ...(states[at] ?? waits),
    }));
    const status = { initContainerStatuses: statuses.slice(0, -1), containerStatuses: statuses.slice(-1) };
    return trimPod({
      metadata: { name: 'llm-1' },
      spec: { ...spec, containers: [{ name: 'worker' }] },
      status: states.length === 0 ? {} : status,
    });
  }

  test.each<[string, readonly object[], StartPhase]>([
    ['the kubelet has reported nothing', [], image('proxy')],
    ['no container has begun', [waits], image('proxy')],
    ["the proxy's startup probe has not passed", [runs], { phase: 'Sidecar', container: 'proxy' }],
    ['the proxy has started, and need not be ready', [started], image('weights')],
    ['the init container runs', [started, started], weights],
    ['the init container has failed', [started, failed], weights],
    ['the init container waits for its restart', [started, crashed], weights],
    ['the init container has ended', [started, ended], image('vllm')],
    ['the server has not started', [started, ended, runs], server],
    ['the worker runs, but the server is not ready', [started, ended, started, runs], server],
    ['the server is ready', [started, ended, ready], image('worker')],
    ['the worker runs', [started, ended, ready, runs], loading],
    ['the proxy restarts after the worker has begun', [crashed, ended, ready, runs], loading],
  ])('follows its first unfinished container when %s', (_when, states, phase) => {
    expect(startPhaseOf(podWith(states), ['vllm'])).toEqual(phase);
  });

  test('is Node until the pod is scheduled', () => {
    expect(startPhaseOf(podWith([], { initContainers }), ['vllm'])).toEqual(node);
  });

  test("names the worker's container for the image of the container that attaches the launcher", () => {
    const pod = podWith([], { nodeName: 'gpu-1', initContainers: [{ name: attachContainer }] });
    expect(startPhaseOf(pod, [])).toEqual(image('worker'));
  });
});

describe("the phases of a pool's starts", () => {
  type Pods = Readonly<Record<string, StartPhase | 'Online'>>;

  /** Shows the timer the pods at each of the seconds. A pod's age follows from its position. */
  function observe(looks: Readonly<Record<number, Pods>>, shown?: ReturnType<PodStartTimer['waiting']>) {
    const timer = new PodStartTimer();
    let podStart;
    let waiting = shown;
    for (const [second, phases] of Object.entries(looks)) {
      const entries = Object.entries(phases);
      const pods = entries.map(([name, phase], createdAtMs) => {
        return { name, createdAtMs, isReady: phase === 'Online', restarts: 0, isUnscheduled: false };
      });
      const startPhases = new Map(entries.flatMap(([name, phase]) => (phase === 'Online' ? [] : [[name, phase]])));
      const reporting = new Set(pods.filter(({ isReady }) => isReady).map(({ name }) => name));
      podStart = timer.observe(undefined, { pods, startPhases, reporting }, Number(second) * 1_000);
      waiting = timer.waiting(waiting, Number(second) * 1_000);
    }
    return { timer, podStart, waiting };
  }

  const waitingAt = (pod: string, phase: StartPhase, second: number) => {
    return { pod, ...phase, since: `1970-01-01T00:00:${String(second).padStart(2, '0')}Z` };
  };

  test('add up to the time of the last start', () => {
    const looks = {
      0: {},
      1: { a: node },
      4: { a: weights },
      5: { a: weights },
      44: { a: server },
      50: { a: loading },
    };
    expect(observe({ ...looks, 52: { a: 'Online' } }).podStart).toEqual({
      usual: '51s',
      latest: ['51s'],
      phases: [
        { ...node, took: '3s' },
        { ...weights, took: '40s' },
        { ...server, took: '6s' },
        { ...loading, took: '2s' },
      ],
    });
  });

  test('count the time of a server that is unready again for that server', () => {
    const looks = { 0: {}, 1: { a: server }, 3: { a: loading }, 4: { a: server }, 34: { a: loading } };
    expect(observe({ ...looks, 36: { a: 'Online' } }).podStart?.phases).toEqual([
      { ...server, took: '32s' },
      { ...loading, took: '3s' },
    ]);
  });

  test.each<[string, Readonly<Record<number, Pods>>, object | undefined]>([
    ['nothing for a young pod', { 0: { a: node }, 4: { a: weights } }, undefined],
    [
      'the phase and its beginning',
      { 0: { a: node }, 4: { a: weights }, 9: { a: weights } },
      waitingAt('a', weights, 4),
    ],
    [
      'the oldest starting pod',
      { 0: { c: 'Online', b: server, a: node }, 9: { c: 'Online', b: server, a: node } },
      waitingAt('b', server, 0),
    ],
    ['nothing once the worker loads', { 0: { a: node }, 9: { a: node }, 10: { a: loading } }, undefined],
    ['nothing for a pod that has worked before', { 0: { a: 'Online' }, 1: { a: server }, 9: { a: server } }, undefined],
  ])('show in the status %s', (_what, looks, waiting) => {
    expect(observe(looks).waiting).toEqual(waiting);
  });

  test('keep their beginning under a new operator', () => {
    const shown = waitingAt('a', weights, 4);
    expect(observe({ 30: { a: weights }, 40: { a: weights } }, shown).waiting).toEqual(shown);
    expect(observe({ 30: { a: server } }, shown).waiting).toEqual(waitingAt('a', server, 30));
  });

  test('ask for one reconcile when a pod is old enough to be shown', () => {
    const { timer } = observe({ 1: { a: node } });
    expect([timer.recheckAtMs(1_000), timer.recheckAtMs(6_000)]).toEqual([6_000, undefined]);
  });
});

describe('`kubectl arpeggio why`', () => {
  const since = '2026-01-01T00:00:00Z';
  const context = { nowMs: Date.parse(since) + 130_000 };
  const poolWith = (status: object, spec = {}): ObservedPool => ({
    metadata: { name: 'llm', namespace: 'ml' },
    spec: { queues: ['llm'], ...spec },
    status: { conditions: [], replicas: 1, ...status },
  });

  test.each<[StartPhase, string, string]>([
    [node, 'waiting for a node', 'kubectl describe pod -n ml llm-1'],
    [image('vllm'), 'pulling the image of container vllm or mounting volumes', 'kubectl describe pod -n ml llm-1'],
    [weights, 'running init container weights', 'kubectl logs -n ml llm-1 -c weights'],
    [server, 'waiting for server vllm to become ready', 'kubectl logs -n ml llm-1 -c vllm'],
  ])('names the phase %j of a starting pod with its time, also while the worker runs', (phase, activity, command) => {
    const startup = { waiting: { pod: 'llm-1', since, ...phase }, loading: { pod: 'llm-1', since, isConnected: true } };
    const sentence = `pod llm-1 of WorkerPool llm has been ${activity} for 2m10s; 0 of 1 ready`;
    expect(flattenWhy(whyPool(poolWith({ startup }), context))).toMatchObject([{ sentence, command }]);
  });

  test.each<[StartPhase, string]>([
    [node, 'waiting for a node; keep a spare node'],
    [image('vllm'), 'or mounting volumes; move model weights out of the image'],
    [weights, 'running init container weights; if it downloads files, keep them on a persistent volume'],
    [server, "to become ready; keep the server's weights and compile cache"],
    [loading, 'loading its code and model; import less'],
  ])('suggests the remedy for the longest phase of the last start: %j', (phase, remedy) => {
    const phases = [
      { phase: 'Sidecar', container: 'proxy', took: '20s' },
      { ...phase, took: '100s' },
    ];
    const { others } = whyPool(
      poolWith({ readyReplicas: 1, podStart: { usual: '9s', latest: ['120s', '9s'], phases } }),
    );
    expect(others?.[0]?.sentence).toContain(
      'the last pod of WorkerPool llm took 2m to start, of which it spent 1m40s ',
    );
    expect(others?.[0]?.sentence).toContain(remedy);
  });

  test.each([
    ['no remedy for a short phase', '9.9s', { autoscaling: {} }, []],
    ['`startAhead` to an autoscaled pool', '10s', { autoscaling: {} }, [true]],
    ['no `startAhead` to a pool that has it', '10s', { autoscaling: { startAhead: '1m' } }, [false]],
    ['no `startAhead` to a pool of a fixed size', '10s', {}, [false]],
  ])('suggests %s', (_what, took, spec, expected) => {
    const podStart = { usual: took, latest: [took], phases: [{ ...node, took }] };
    const { others = [] } = whyPool(poolWith({ readyReplicas: 1, podStart }, spec));
    expect(others.map(({ sentence }) => sentence.includes('startAhead'))).toEqual(expected);
  });
});
