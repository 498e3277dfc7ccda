// The `kubectl arpeggio leave` command, which is run before Arpeggio is uninstalled. It sets `spec.leaving` on all
// TaskQueues, has the data API apply it, and succeeds only when plain Celery workers can finish all remaining work.
import { chunksOf } from '#core/base/chunks.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import { dataApiGroupVersion, dataApiRegistration } from '#core/resources/queue-contents/data-api-group.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { CLIENT_CACHE_MS } from '#core/runs/from-celery/leaving.ts';
import { unfinishedInQueue, uninstallEffects, type LeavingQueue } from '#core/reports/why/queues/leaving.ts';
import { isRetryRequested } from '#core/reports/why/runs/why-workflow.ts';
import { pluginCommand } from '#core/reports/why/suggested-commands.ts';
import { pluralize, type Why } from '#core/reports/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import { keyOf, type KubeObject } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { patchSpec, readObject } from '#io/kube/verbs.ts';
import { abortableSleep, processTimers } from '#io/process-timers.ts';
import { Unusable } from '../../exit-code.ts';
import { kinds, listAll, sortOldestFirst } from '../find-objects.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { canvasRuns, type Run } from '../runs/canvas-runs.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { backlogs } from './read-keys.ts';
import type { Queue } from './select-queues.ts';

const POLL_INTERVAL_MS = 1_000;
const PROGRESS_INTERVAL_MS = 30_000;
/** After one missed probe, the API server refuses requests to the data API until its next, up to 30 s later. */
const DATA_API_RECOVERY_MS = 35_000;
const QUEUE_BATCH_SIZE = 16;
const MAX_RUNS_NAMED = 20;

/** The result of one pass over the queues and runs. */
interface Pass {
  readonly queues: readonly LeavingQueue[];
  /** What an uninstall would lose now, or what could not be checked. */
  readonly unfinished: readonly Why[];
}

export async function leave(call: Invocation): Promise<number> {
  const timeout = textOption(call, 'timeout') ?? '10m';
  const timeoutMs = parseDurationMs(timeout);
  if (timeoutMs === undefined) throw new Unusable(`--timeout ${timeout} is not a valid duration; write 90s or 10m`);
  const scope = isSet(call, 'allNamespaces') ? 'the cluster' : `namespace ${call.cluster.namespace}`;
  const queues = await listAll<Queue>(call, kinds.queue);
  if (isSet(call, 'undo')) return undo(call, queues, scope);
  if (queues.length === 0 && !isSet(call, 'allNamespaces'))
    throw new Unusable(`there are no TaskQueues in ${scope}; use -n to select another namespace, or -A for all`);
  call.terminal.out(
    'First remove fallback=False, and the options limit, deadline, max_parallel, wait_for_release and finally, from ' +
      'your app. From now on arpeggio_celery raises UnsupportedCanvas for them; --undo ends that.\n',
  );
  await requireDataApi(call);
  await setLeaving(call, queues);
  call.terminal.out(`spec.leaving is set on ${pluralize(queues.length, 'TaskQueue')} in ${scope}; --undo removes it\n`);
  const last = await waitForWork(call, timeoutMs);
  if (last.unfinished.length > 0) {
    print(call, 'err', `Do not uninstall yet. After ${timeout}, this work would still be lost:`, last.unfinished);
    call.terminal.err('spec.leaving stays set; run this command again to go on waiting\n');
    return pluginExitCodes.Failed;
  }
  call.terminal.out(`No work in ${scope} needs the operator any more, and clients run new canvases natively.\n`);
  const effects = await effectsOfUninstall(call, last.queues);
  print(call, 'out', 'The uninstall ends the dashboard and the lists of past runs and tasks.', effects);
  call.terminal.out('You can now remove install(app) and the remaining arpeggio= options from your app.\n');
  return pluginExitCodes.Succeeded;
}

async function undo(call: Invocation, queues: readonly Queue[], scope: string): Promise<number> {
  const leaving = queues.filter(({ spec }) => spec.leaving !== undefined);
  for (const queue of leaving) await patchSpec(call.cluster.client, kinds.queue, queue, { leaving: null });
  const next = leaving.length === 0 ? '' : '; the operator restores their settings';
  call.terminal.out(`removed spec.leaving from ${pluralize(leaving.length, 'TaskQueue')} in ${scope}${next}\n`);
  return pluginExitCodes.Succeeded;
}

/** The plugin has no other way to reach Redis and the brokers. */
async function requireDataApi({ cluster, signal }: Invocation): Promise<void> {
  const endsAtMs = processTimers.nowMs() + DATA_API_RECOVERY_MS;
  for (;;) {
    try {
      await cluster.client.call({ method: 'GET', path: `/apis/${dataApiGroupVersion}`, signal });
      return;
    } catch (error) {
      if (!isKubeError(error)) throw error;
      if (!error.retryable || processTimers.nowMs() >= endsAtMs)
        throw new Unusable(
          `nothing was changed: the data API is not responding (${error.message}), and only it can check the work ` +
            "that is in Redis. Enable it with the chart's value dataApi.enabled=true, or see kubectl get " +
            `apiservice ${dataApiRegistration}`,
        );
    }
    await abortableSleep(processTimers, POLL_INTERVAL_MS, signal);
  }
}

async function setLeaving(call: Invocation, queues: readonly Queue[]): Promise<void> {
  const { client } = call.cluster;
  for (const queue of queues.filter(({ spec }) => spec.leaving !== true)) {
    await patchSpec(client, kinds.queue, queue, { leaving: true });
    const stored = await readObject<Queue>(client, kinds.queue, queue.metadata);
    // The API server drops a field that the CRD lacks.
    if (stored !== undefined && stored.spec.leaving !== true)
      throw new Unusable(`TaskQueue ${keyOf(queue)} did not keep spec.leaving; apply the CRDs of this release`);
  }
}

/** Only a pass that begins after the clients' caches have expired can succeed, however short the timeout is. */
async function waitForWork(call: Invocation, timeoutMs: number): Promise<Pass> {
  const endsAtMs = processTimers.nowMs() + timeoutMs;
  let closedAtMs = Infinity;
  let reportAtMs = 0;
  for (;;) {
    const isSettled = processTimers.nowMs() >= closedAtMs + CLIENT_CACHE_MS;
    const queues = await listAll<Queue>(call, kinds.queue);
    const pass = await runPass(call, queues);
    const nowMs = processTimers.nowMs();
    const isDone = pass.unfinished.length === 0;
    const isClosed = pass.queues.length === queues.length;
    closedAtMs = isClosed ? Math.min(closedAtMs, nowMs) : Infinity;
    if (isDone ? isSettled : nowMs >= endsAtMs && (isSettled || !isClosed)) return pass;
    if (isSettled && nowMs >= reportAtMs) {
      print(call, 'err', 'Waiting for:', pass.unfinished.slice(0, 5));
      reportAtMs = nowMs + PROGRESS_INTERVAL_MS;
    }
    await abortableSleep(processTimers, POLL_INTERVAL_MS, call.signal);
  }
}

/** Reads in the order in which a canvas moves (queue, CanvasRun, Workflow), so that none is missed. */
async function runPass(call: Invocation, all: readonly Queue[]): Promise<Pass> {
  const unknown: Why[] = [];
  const orUnknown =
    (subject: string) =>
    (error: unknown): readonly never[] => {
      if (!isKubeError(error) || error.code === 'Forbidden') throw error;
      unknown.push({ sentence: `${subject} could not be checked: ${error.message}` });
      return [];
    };
  const queues: LeavingQueue[] = [];
  for (const batch of chunksOf(all, QUEUE_BATCH_SIZE)) {
    const applied = batch.map((queue) => applyLeaving(call, queue).catch(orUnknown(`TaskQueue ${keyOf(queue)}`)));
    queues.push(...(await Promise.all(applied)).flat());
  }
  const runs = await liveRuns(call).catch(orUnknown('the runs'));
  return { queues, unfinished: [...unknown, ...queues.flatMap(unfinishedInQueue), ...runs] };
}

async function applyLeaving({ cluster, signal }: Invocation, queue: Queue): Promise<LeavingQueue> {
  const path = objectPath(backlogs, queue.metadata);
  const contentType = 'application/merge-patch+json';
  const text = await cluster.client.call({ method: 'PATCH', path, contentType, body: '{"leave":true}', signal });
  return { queue, backlog: JSON.parse(text) as BacklogFields };
}

/** Unlike `listRuns`, this fails if CanvasRuns cannot be read. */
async function liveRuns(call: Invocation): Promise<readonly Why[]> {
  const namespace = isSet(call, 'allNamespaces') ? {} : { namespace: call.cluster.namespace };
  const scope = { resource: canvasRuns, fieldSelector: 'ended=false', ...namespace };
  const { objects } = await listObjects<Run>(call.cluster.client, scope, call.signal);
  const byKey = new Map([...objects, ...(await listAll<Run>(call, kinds.workflow))].map((run) => [keyOf(run), run]));
  const live = sortOldestFirst([...byKey.values()]).filter(
    (run) => run.status?.finishedAt === undefined || isRetryRequested(run),
  );
  const named = live.slice(0, MAX_RUNS_NAMED).map((run) => ({
    sentence: `run ${keyOf(run)} has not ended; wait for it, or cancel it`,
    command: pluginCommand('why', run.metadata),
  }));
  const more = live.length - named.length;
  return more === 0 ? named : [...named, { sentence: pluralize(more, 'more run') }];
}

async function effectsOfUninstall(call: Invocation, queues: readonly LeavingQueue[]): Promise<readonly Why[]> {
  const secretOf = ({ metadata, spec }: LeavingQueue['queue']) => ({
    namespace: metadata.namespace,
    name: spec.connection,
  });
  const ofChart = new Map<string, boolean | undefined>();
  for (const { queue } of queues) {
    const metadata = secretOf(queue);
    if (!ofChart.has(keyOf({ metadata }))) ofChart.set(keyOf({ metadata }), await isSecretOfChart(call, metadata));
  }
  return uninstallEffects({
    queues,
    pools: await listAll<WorkerPool & KubeObject>(call, kinds.pool),
    schedules: await listAll<CronWorkflow & KubeObject>(call, kinds.schedule),
    isOfChart: (queue) => ofChart.get(keyOf({ metadata: secretOf(queue) })),
  });
}

/** Undefined if the user may not read the Secret. */
async function isSecretOfChart(
  { cluster }: Invocation,
  name: { readonly namespace: string; readonly name: string },
): Promise<boolean | undefined> {
  try {
    const { labels = {} } = (await readObject<KubeObject>(cluster.client, resources.secrets, name))?.metadata ?? {};
    return labels['app.kubernetes.io/name'] === 'arpeggio' && labels['helm.sh/chart'] !== undefined;
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return undefined;
    throw error;
  }
}

function print(call: Invocation, stream: 'out' | 'err', heading: string, items: readonly Why[]): void {
  const lines = items
    .map((item) => withClusterFlags(call, item))
    .flatMap(({ sentence, command }) => [`- ${sentence}`, ...(command === undefined ? [] : [`    ${command}`])]);
  call.terminal[stream](
    `${[heading, ...lines.map((line) => line.replace(/\S.*/s, (text) => plainLine(text)))].join('\n')}\n`,
  );
}
