// Assembles and starts the operator: the Kubernetes client and watch caches, the health and metrics servers, and the
// leader election that runs the controllers. `operator/main.ts` and the tests call `startOperator`.
import type { Log } from '#core/base/log.ts';
import { KubeClient } from '#io/kube/client.ts';
import type { CredentialSource } from '#io/kube/credentials.ts';
import { EventRecorder } from '#io/kube/event-recorder.ts';
import { openHealthServer } from '#io/process/health.ts';
import { processTimers } from '#io/process-timers.ts';
import { systemClock } from '#io/system-clock.ts';
import { openTraces } from '#io/telemetry/open-traces.ts';
import { PrometheusMetrics } from '#io/telemetry/prometheus.ts';
import { KeySecret } from '#io/sealing/key-secret.ts';
import { SealKeys } from '#io/sealing/seal-keys.ts';
import type { Config } from './config.ts';
import { whileCertain } from './control/leader-clients.ts';
import type { ControllerDeps, ControllerSetup } from './controllers/controller-deps.ts';
import { deletedNamespaceEndpoint } from './deleted-namespace-endpoint.ts';
import { runHeartbeats } from './heartbeats.ts';
import { openReflectors } from './observed/reflectors.ts';
import { runTerm, type TermFacts } from './leadership-term.ts';
import { runLeading } from './leading.ts';
import { openMetricsServer } from './metrics-server.ts';
import { realPorts } from './term-ports.ts';
import { reportUnfinishedWork } from './unfinished-work.ts';

export interface OperatorOptions {
  readonly kubeConfig: CredentialSource;
  readonly config: Config;
  readonly log: Log;
  /** Functions that create the controllers, called for each term as leader. */
  readonly setups: readonly ((deps: ControllerDeps) => ControllerSetup)[];
}

export interface RunningOperator {
  /** The port that serves `/healthz`, `/readyz` and draining workers. */
  readonly healthPort: number;
  /** The port that serves `/metrics`, if metrics are enabled. */
  readonly metricsPort?: number;
  /** Resolves when the watch caches have synced. */
  readonly ready: Promise<unknown>;
  /** Ends the controllers, releases the Lease and closes all connections. */
  stop(): Promise<void>;
}

/**
 * Starts one operator process. It watches the whole cluster from the start, so that it can take over any namespace at
 * once, and runs controllers for the namespaces in which it leads.
 */
export async function startOperator({ kubeConfig, config, log, setups }: OperatorOptions): Promise<RunningOperator> {
  const metrics = config.metricsPort === undefined ? undefined : new PrometheusMetrics(config.metricsTaskNames);
  const tracing = await openOperatorTraces(config, log);
  const client = new KubeClient(kubeConfig, metrics);
  const stopping = new AbortController();
  const { signal } = stopping;
  const { reflectors, synced, running } = openReflectors(client, { config, log, signal, telemetry: metrics });
  const { nowMs } = systemClock;
  const keySecret = new KeySecret(client, config);
  const sealKeys = new SealKeys((held) => keySecret.readAndRepair(held, log), nowMs);
  let isReady = false;
  const ready = Promise.all([synced, sealKeys.reload()]).then(() => (isReady = true));
  const watchingKey = keySecret.watch(sealKeys, signal);
  const other = deletedNamespaceEndpoint({ client, reflectors, log, nowMs });
  const health = await openHealthServer({
    port: config.healthPort,
    isHealthy: () => true,
    isReady: () => isReady,
    other,
  });
  let facts: TermFacts | undefined;
  let isCertain = (): boolean => false;
  // A leader that is cut off reports as a standby: its objects are stale, and an alert must tell that work waits.
  const reported = (): typeof facts => (isCertain() ? facts : undefined);
  const metricsServer =
    metrics === undefined || config.metricsPort === undefined
      ? undefined
      : await openMetricsServer({ port: config.metricsPort, metrics, reflectors, term: reported, nowMs });
  const events = new EventRecorder({ client, instance: config.podName, log });
  const runtime = { sealKeys, nowMs, telemetry: metrics, tracing, timers: processTimers, ports: realPorts };
  const shared = { ...runtime, client, reflectors, events, log, config, onTerm: (now: typeof facts) => (facts = now) };
  const connected = (): ReadonlySet<string> => facts?.connections.namespaces() ?? new Set();
  const lead: Parameters<typeof runLeading>[0]['lead'] = async (term, leadership, partition) => {
    ({ isCertain } = leadership);
    if (sealKeys.whyMissing !== undefined) log.warn({}, sealKeys.whyMissing);
    const historyHealthOf = (namespace: string) => facts?.historyMonitor.healthOf(namespace);
    void runHeartbeats({ ...shared, client: whileCertain(client, leadership), term, partition, historyHealthOf });
    const reporting = reportUnfinishedWork({ ...shared, term, partition, factsOfTerm: () => facts });
    await runTerm({ ...shared, term, leadership, partition }, setups);
    await reporting;
  };
  const leading = ready.then(() => runLeading({ client, config, log, reflectors, connected, lead }, signal));
  return {
    healthPort: health.port,
    ...(metricsServer === undefined ? {} : { metricsPort: metricsServer.port }),
    ready,
    stop: async () => {
      stopping.abort(new Error('the operator is stopping'));
      if (isReady) await leading;
      await running;
      await Promise.all([client.close(), watchingKey, health.close(), metricsServer?.close(), tracing?.close()]);
    },
  };
}

function openOperatorTraces(config: Config, log: OperatorOptions['log']): ReturnType<typeof openTraces> {
  const about = { 'k8s.pod.name': config.podName, 'k8s.namespace.name': config.namespace };
  const { traceRatio: ratio, hasStableSpanNames: hasStableNames } = config;
  return openTraces('arpeggio-operator', { ratio, hasStableNames, about, log });
}
