// The operator's Prometheus endpoint. Gauges are computed from the watched objects at each scrape, and the series of
// deleted objects are removed afterwards.
import { setClusterGauges, type SetGauge } from '#core/reports/telemetry/cluster-gauges.ts';
import { initSeries, type InitSeries } from '#core/reports/telemetry/initial-series.ts';
import { setRedisGauges } from '#core/reports/telemetry/redis-gauges.ts';
import { setScheduleGauges } from '#core/reports/telemetry/schedule-gauges.ts';
import { setTroubleGauges } from '#core/reports/telemetry/trouble-gauges.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { PrometheusMetrics, SeriesLabels } from '#io/telemetry/prometheus.ts';
import { openHttpServer, type RunningServer } from '#io/process/http-server.ts';
import type { TermFacts } from './leadership-term.ts';
import type { Reflectors } from './observed/reflectors.ts';

export interface MetricsServerOptions {
  readonly port: number;
  readonly metrics: PrometheusMetrics;
  readonly reflectors: Pick<
    Reflectors,
    'taskQueues' | 'workerPools' | 'workflows' | 'cronWorkflows' | 'workflowTemplates'
  >;
  /** Undefined while this operator does not lead. */
  readonly term: () => TermFacts | undefined;
  readonly nowMs: () => number;
}

/**
 * Serves the metrics at `/metrics`. Each operator reports only the objects of its own namespaces, because otherwise a
 * sum over all operators would count them twice.
 */
export function openMetricsServer({ port, metrics, ...facts }: MetricsServerOptions): Promise<RunningServer> {
  return openHttpServer(port, (request, response) => {
    if (request.url?.split('?')[0] !== '/metrics') {
      response.writeHead(404, { 'content-type': 'text/plain' }).end('the metrics are at /metrics\n');
      return;
    }
    metrics
      .text((set) => setGauges(facts, set, metrics.begin))
      .then((text) => {
        response.writeHead(200, { 'content-type': metrics.contentType }).end(text);
        // Series are removed only after the response, so that Prometheus sees the last counts of a deleted object.
        return facts.term() === undefined ? undefined : metrics.forget(isDeletedFrom(facts.reflectors));
      })
      .catch(() => response.headersSent || response.writeHead(500).end());
  });
}

/** Returns a predicate for series whose queue or pool has been deleted, or whose namespace has no objects left. */
function isDeletedFrom(reflectors: MetricsServerOptions['reflectors']): (labels: SeriesLabels) => boolean {
  const { taskQueues, workerPools, workflows } = reflectors;
  const lists = [taskQueues.list(), workerPools.list(), workflows.list()];
  const namespaces = new Set<unknown>(lists.flatMap((list) => list.map(({ metadata }) => metadata.namespace)));
  return ({ namespace, queue, pool }) => {
    if (namespace === undefined) return false;
    if (queue !== undefined) return taskQueues.get(`${namespace}/${queue}`) === undefined;
    if (pool !== undefined) return workerPools.get(`${namespace}/${pool}`) === undefined;
    return !namespaces.has(namespace);
  };
}

function setGauges(
  { reflectors, term, nowMs }: Omit<MetricsServerOptions, 'port' | 'metrics'>,
  set: SetGauge,
  begin: InitSeries,
): void {
  const running = term();
  set('arpeggio_leader', {}, running === undefined ? 0 : 1);
  if (running === undefined) return;
  for (const [controller, { size, oldestWaitMs }] of running.loops) {
    set('arpeggio_workqueue_oldest_seconds', { controller }, oldestWaitMs / 1_000);
    set('arpeggio_workqueue_depth', { controller, state: 'waiting' }, size.waiting);
    set('arpeggio_workqueue_depth', { controller, state: 'working' }, size.working);
  }
  const inPartition = <T extends KubeObject>(objects: readonly T[]): T[] =>
    objects.filter(({ metadata }) => running.partition.has(metadata.namespace ?? ''));
  const objects = {
    taskQueues: inPartition(reflectors.taskQueues.list()),
    workerPools: inPartition(reflectors.workerPools.list()),
    workflows: inPartition(running.workflows()),
  };
  const schedules = inPartition(reflectors.cronWorkflows.list());
  const namespaces = [...Object.values(objects), schedules].flat().map(({ metadata }) => metadata.namespace);
  for (const namespace of new Set(namespaces)) set('arpeggio_operator_namespace', { namespace }, 1);
  initSeries(objects, begin);
  setClusterGauges({ ...objects, workerDriven: running.workerDriven() }, nowMs(), set);
  setRedisGauges(objects.taskQueues, (ref) => running.redisMemory.get(ref), set);
  running.historyMonitor.setGauges(set);
  setScheduleGauges(schedules, nowMs(), set);
  setTroubleGauges(
    {
      schedules,
      templates: inPartition(reflectors.workflowTemplates.list()),
      pools: objects.workerPools,
      queues: objects.taskQueues,
    },
    set,
  );
}
