// Runs one row of the fault matrix: loads its workers, causes the fault, and observes each worker until it has recovered.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../../tools/cluster/kube-api.ts';
import { slotsOf } from './container.ts';
import { faults, type Fault } from './faults.ts';
import { mayBeLost, measure, RESUME_WITHIN_MS, STARTS_OF_A_WORKING_POOL, type Observation } from './judge.ts';
import { MatrixWorker } from './matrix-worker.ts';
import type { Row, WorkerSpec } from './rows.ts';
import { Servers } from './servers.ts';
import { TASK_SECONDS } from './workload.ts';

const START_TIMEOUT_MS = 300_000;
const SEND_INTERVAL_MS = 3_000;
/** With a longer backlog, the time until work resumes would mostly measure the speed of the machine. */
const MAX_BACKLOG = 15;
const POLL_INTERVAL_MS = 1_000;
/** RabbitMQ takes up to three minutes to give up a silent connection, and to deliver its messages again. */
const CATCH_UP_WITHIN_MS = 240_000;
/** How long a worker is observed after it has caught up, in case it repeats a task. */
const QUIET_MS = 3_000;
/** How long after work has resumed the test waits for tasks that may be lost: those of the control, or of a fail-over. */
const STRAGGLERS_MS = 15_000;

const control: WorkerSpec = { kind: 'native', load: 'long' };

export interface RowOutcome {
  readonly row: Row;
  readonly control: Observation;
  readonly pools: readonly { readonly spec: WorkerSpec; readonly observation: Observation }[];
}

type Period = Omit<Observation, 'tasks' | 'exits' | 'hasMessages'>;

/** `folder` gets a folder for each worker, with its ledger and its log. */
export async function runRow(row: Row, folder: string): Promise<RowOutcome> {
  await using stack = new AsyncDisposableStack();
  const fault = faults[row.fault];
  const servers = await Servers.start(row.broker, fault.setup, stack);
  const mix = fault.mix ?? (row.broker === 'Redis' ? 'WithRuns' : 'All');
  const context = { servers, folder, mix, stack };
  const workers: MatrixWorker[] = [];
  for (const spec of [control, ...row.workers]) workers.push(await MatrixWorker.open(spec, context));
  const forAll = async (action: (worker: MatrixWorker) => Promise<unknown>): Promise<void> => {
    await Promise.all(workers.map(action));
  };
  await fault.prepare?.(servers);
  if (fault.startsWorkers !== true) await afterOtherStarts(() => forAll(warmUp));
  await forAll((worker) => applyLoad(worker, fault));
  await forAll((worker) => worker.sendToAwayQueue());

  let faultStartMs = Date.now();
  const sendToAll = (): void => void forAll(sendUnlessBacklogged);
  const sending = fault.blocksClients ? undefined : setInterval(sendToAll, SEND_INTERVAL_MS);
  const terms = { broker: row.broker, terms: fault };
  stack.defer(() => clearInterval(sending));
  await fault.run({
    servers,
    hold: () => {
      // Causing a fault may take seconds, in which the workers go on as usual.
      faultStartMs = Date.now();
      return hold(workers, { ...terms, faultStartMs, faultEndMs: Infinity }, fault);
    },
    startWorkers: () => forAll(({ container }) => container.start()),
    updateSecrets: (password) => forAll((worker) => worker.updateSecret(password)),
  });
  clearInterval(sending);
  servers.forgetMaster();

  const period = { ...terms, faultStartMs, faultEndMs: Date.now() };
  const [native, ...pools] = await Promise.all(workers.map((worker) => observeRecovery(worker, period)));
  const observed = row.workers.map((spec, at) => ({ spec, observation: pools[at] as Observation }));
  return { row, control: native as Observation, pools: observed };
}

let latestStart: Promise<unknown> = Promise.resolve();

/** Starting workers takes most of a row's CPU time. If several rows did so at once, they would delay those that measure. */
function afterOtherStarts(start: () => Promise<void>): Promise<void> {
  const started = latestStart.then(start);
  latestStart = started.catch(() => undefined);
  return started;
}

/** Starts the worker, and lets it run a task, so that its connections are open when the fault begins. */
async function warmUp({ container, workload, spec }: MatrixWorker): Promise<void> {
  await container.start();
  await workload.send(['Plain', 'Plain'], 0);
  const deadlineMs = Date.now() + START_TIMEOUT_MS;
  while (workload.records().some(({ doneAtMs }) => doneAtMs === undefined)) {
    if (container.exits > 0 || Date.now() > deadlineMs) throw new Error(`the ${spec.kind} worker did not start`);
    await sleep(POLL_INTERVAL_MS);
    await workload.pollResults();
  }
}

async function applyLoad({ spec, workload }: MatrixWorker, fault: Fault): Promise<void> {
  if (spec.load === 'idle' && fault.startsWorkers !== true) return;
  const before = workload.records().length;
  if (spec.load === 'long') await workload.send(['Long']);
  // If clients cannot send during the fault, the backlog must outlast it, even if it begins late. What remains delays
  // the task that shows the recovery, most for greenlets: Celery opens a connection to Redis for each of their tasks.
  const freeSlots = Math.max(1, slotsOf(spec) - Number(spec.load === 'long'));
  await workload.sendMix(fault.blocksClients ? (freeSlots * (fault.seconds + 30)) / TASK_SECONDS : 8);
  if (fault.startsWorkers) return;
  const running = () =>
    workload
      .records()
      .slice(before)
      .filter(({ startsMs }) => startsMs.length > 0);
  await until(`the ${spec.kind} worker is busy`, START_TIMEOUT_MS, () =>
    Promise.resolve(running().length >= slotsOf(spec)),
  );
}

async function sendUnlessBacklogged({ workload }: MatrixWorker): Promise<void> {
  if (workload.records().filter(({ startsMs }) => startsMs.length === 0).length < MAX_BACKLOG)
    await workload.sendMix(1);
}

async function hold(workers: readonly MatrixWorker[], period: Period, fault: Fault): Promise<void> {
  // The only slot of a solo worker must be free for other tasks to start.
  const freeSoloWorkers = (): void => {
    for (const { spec, workload } of workers) if (slotsOf(spec) === 1) workload.openGate('long');
  };
  if (fault.hasAwayQueue) freeSoloWorkers();
  await sleep(fault.seconds * 1_000);
  if (fault.continuesWork !== true) return;
  freeSoloWorkers();
  const goesOn = ({ spec, workload }: MatrixWorker): boolean => {
    const tasks = workload.records();
    const { startsDuringFault } = measure({ ...period, tasks });
    const waits = tasks.some(({ kind, startsMs }) => kind === 'Plain' && startsMs.length === 0);
    return spec.kind === 'native' || !waits || startsDuringFault >= STARTS_OF_A_WORKING_POOL;
  };
  const deadlineMs = Date.now() + RESUME_WITHIN_MS;
  while (!workers.every(goesOn) && Date.now() < deadlineMs) await sleep(POLL_INTERVAL_MS);
}

/** Sends a task every few seconds until one is done. Only then does the long task end: it must not hold the others up. */
async function observeRecovery(worker: MatrixWorker, period: Period): Promise<Observation> {
  const { spec, workload, container } = worker;
  const observe = () => ({ ...period, tasks: workload.records(), exits: container.exits });
  const poll = async (): Promise<void> => {
    await sleep(POLL_INTERVAL_MS);
    await Promise.allSettled([workload.pollResults(), worker.actAsOperator()]);
  };
  const elapsedMs = (): number => Date.now() - period.faultEndMs;
  workload.openGate('short');
  if (slotsOf(spec) === 1) workload.openGate('long');
  let sentAtMs = -Infinity;
  while (measure(observe()).resumedMs === undefined && elapsedMs() < RESUME_WITHIN_MS + STRAGGLERS_MS) {
    if (Date.now() - sentAtMs >= SEND_INTERVAL_MS) {
      sentAtMs = Date.now();
      void workload.send(['Plain']);
    }
    await poll();
  }
  workload.openGate('long');
  await worker.sendToAwayQueue();
  const resumedMs = elapsedMs();
  const isStrict = spec.kind !== 'native' && measure(observe()).resumedMs !== undefined;
  const isCatchingUp = async (): Promise<boolean> => {
    const { lost } = measure(observe());
    if (lost.length > 0 && elapsedMs() < resumedMs + STRAGGLERS_MS) return true;
    return isStrict && (lost.some((task) => !mayBeLost(task, period)) || (await worker.hasMessages()));
  };
  const catchUp = async (): Promise<void> => {
    while (elapsedMs() < CATCH_UP_WITHIN_MS && (await isCatchingUp())) await poll();
  };
  await catchUp();
  await sleep(QUIET_MS);
  // RabbitMQ's counts lag by seconds, so they may show only now the deferred messages that refilled an empty queue.
  await catchUp();
  await workload.pollResults();
  const observation = { ...observe(), hasMessages: isStrict && (await worker.hasMessages()) };
  await container.stop();
  return observation;
}
