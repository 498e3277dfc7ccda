// Assembles and starts the data API: an aggregated Kubernetes API server for the group `data.arpeggio.dev`. It serves
// data from Redis and the brokers, such as waiting tasks, dead letters and past runs, as resources for kubectl, under
// the caller's own RBAC rights.
import type { Log } from '#core/base/log.ts';
import { PostgresHistory } from '#io/history/postgres/postgres-history.ts';
import { KubeClient } from '#io/kube/client.ts';
import type { CredentialSource } from '#io/kube/credentials.ts';
import { openHealthServer } from '#io/process/health.ts';
import { KeySecret } from '#io/sealing/key-secret.ts';
import { SealKeys } from '#io/sealing/seal-keys.ts';
import { mayShareIn } from '#operator/connections/connection-claims.ts';
import { ConnectionRegistry } from '#operator/connections/connection-registry.ts';
import { TlsManager } from './certificates/tls-manager.ts';
import type { DataApiConfig } from './config.ts';
import { Backlogs } from './contents/backlogs.ts';
import { CanvasRuns } from './contents/canvas-runs.ts';
import { DeadLetters } from './contents/dead-letters.ts';
import type { HistoryDeps } from './contents/history-stores.ts';
import { KeyBacklogs } from './contents/key-backlogs.ts';
import { listedTaskQueues } from './contents/listed-task-queues.ts';
import { ListedWorkflows } from './contents/listed-workflows.ts';
import { CanvasRunGateway } from './contents/canvas-run-gateway.ts';
import { MapResults } from './contents/map-results.ts';
import { PastWorkflows } from './contents/past-workflows.ts';
import { QueueGateway } from './contents/queue-gateway.ts';
import { RecentlyDeleted } from './contents/recently-deleted.ts';
import { withRecordedStarts } from './contents/recorded-starts.ts';
import { RunGateway } from './contents/run-gateway.ts';
import type { ServedResource } from './contents/served-resource.ts';
import { Signals } from './contents/signals.ts';
import { TaskResults } from './contents/task-results.ts';
import { trendResources } from './contents/trends.ts';
import { WorkflowNames } from './contents/workflow-names.ts';
import { WorkflowProgresses } from './contents/workflow-progresses.ts';
import { WorkflowTasks } from './contents/workflow-tasks.ts';
import { openApiServer } from './serving/server.ts';
import { routerFor } from './serving/router.ts';
import { attemptResources } from './tasks/attempt-resources.ts';
import { RunLookups } from './tasks/run-lookups.ts';
import { QueuedTasks } from './waiting/queued-tasks.ts';
import { CacheEntries } from './contents/cache-entries.ts';
import { SealRequests } from './contents/seal-requests.ts';
import { UnsealedWorkflows } from './contents/unsealed-workflows.ts';

export interface DataApiOptions {
  readonly kubeConfig: CredentialSource;
  readonly config: DataApiConfig;
  readonly log: Log;
}

export interface RunningDataApi {
  readonly port: number;
  readonly healthPort: number;
  stop(): Promise<void>;
}

/** Resolves when the server is listening and is registered with the API server. */
export async function startDataApi({ kubeConfig, config, log }: DataApiOptions): Promise<RunningDataApi> {
  const client = new KubeClient(kubeConfig);
  const { allowedHosts, sharedConnections, watchNamespaces } = config;
  const taskQueues = listedTaskQueues(client, watchNamespaces);
  const connections = new ConnectionRegistry(
    { client, allowedHosts, mayShare: mayShareIn(sharedConnections), taskQueues, log },
    () => false,
  );
  const gateway = new QueueGateway({ client, connections, watchNamespaces, sharedConnections, log });
  const postgres = config.historyUrl === undefined ? undefined : new PostgresHistory(config.historyUrl, config);
  const keySecret = new KeySecret(client, config);
  const sealKeys = new SealKeys(() => keySecret.read(), Date.now);
  const served = servedResources({ client, gateway, postgres }, sealKeys);
  const stopping = new AbortController();
  let isReady = false;
  const health = await openHealthServer({ port: config.healthPort, isHealthy: () => true, isReady: () => isReady });
  const answer = routerFor(client, served);
  const tlsManager = new TlsManager({ client, config, log, signal: stopping.signal });
  const tls = await tlsManager.load();
  const server = await openApiServer({ ...tls, port: config.port, host: config.host, log, answer });
  // Ready before it registers, because its Service routes only to ready pods.
  isReady = true;
  const { running } = await tlsManager.start(server, tls);
  return {
    port: server.port,
    healthPort: health.port,
    stop: async () => {
      isReady = false;
      stopping.abort(new Error('the data API is stopping'));
      await running;
      await server.close();
      connections.close();
      await Promise.all([client.close(), health.close(), postgres?.close()]);
    },
  };
}

function servedResources(
  history: HistoryDeps & { readonly gateway: QueueGateway },
  sealKeys: SealKeys,
): readonly ServedResource[] {
  const { client, gateway } = history;
  const canvasRuns = new CanvasRunGateway(client, gateway);
  const workflows = new WorkflowNames(client, canvasRuns);
  const contents = { gateway, workflows, gone: new RecentlyDeleted() };
  const tasks = [new DeadLetters(contents), new QueuedTasks(client, contents), new TaskResults(contents)];
  const runs = new RunGateway(gateway, history, canvasRuns, sealKeys);
  const withStarts = withRecordedStarts.bind(undefined, client);
  const listed = new ListedWorkflows(client, canvasRuns);
  const ofRuns = [
    new WorkflowTasks({ gateway, runs, workflows: listed, withStarts }),
    new WorkflowProgresses(gateway, runs),
    new RunLookups({ ...history, canvasRuns, runs, listed, workflows }),
    new MapResults(gateway, runs),
    new PastWorkflows(history),
    new CanvasRuns(canvasRuns),
    new CacheEntries(gateway),
    new Signals(gateway, runs, sealKeys),
    new UnsealedWorkflows({ gateway, runs, sealKeys }),
    new SealRequests(client, sealKeys),
  ];
  const counts = [new Backlogs(client, gateway), new KeyBacklogs(gateway)];
  return [...tasks, ...counts, ...ofRuns, ...trendResources(client, gateway), ...attemptResources(client, contents)];
}
