// The thread that renews the worker's lease in Redis and the timestamps of its in-flight messages, and sends Celery's
// heartbeat. It is a separate thread because user code may block the main one, which must not make the worker look
// dead.
import { parentPort, workerData } from 'node:worker_threads';
import { RedisLocation } from '#core/connection/redis-location.ts';
import { refusalIn, refusalReport } from '#core/tasks/execution/refused-write.ts';
import { resultsPing } from '#core/tasks/execution/results-ping.ts';
import type { StartupReport } from '#core/tasks/execution/startup-report.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RabbitEvents } from '#io/brokers/rabbitmq/control/rabbit-events.ts';
import { RedisEvents } from '#io/brokers/redis/control/redis-events.ts';
import { RedisLease, type LeaseReport } from '#io/brokers/redis/redis-lease.ts';
import { ClusterClock } from '#io/redis/cluster-clock.ts';
import { openRedis } from '#io/redis/open-redis.ts';
import { amqpCredentialReloader, redisCredentialReloader } from '../mounted-connection.ts';
import { TaskCounters } from '../runtime/reporting/task-counters.ts';
import { HeartbeatSender } from './heartbeat-sender.ts';
import type { FromLeaseThread, LeaseThreadData, ToLeaseThread } from './lease-message.ts';

const RENEW_INTERVAL_MS = 2_000;
/** A silent RabbitMQ is noticed within 12 s. No task blocks this thread, so it never misses such a short heartbeat. */
const heartbeatSeconds = 4;

const port = parentPort;
if (port === null) throw new Error('lease-thread must be started by the worker, and cannot be run directly');

const {
  address,
  amqp,
  ca,
  prefix,
  incarnation,
  pool,
  slots,
  queues,
  heart: heartbeatData,
} = workerData as LeaseThreadData;
const { results, connectionFolder } = workerData as LeaseThreadData;
const name = `arpeggio-lease:${incarnation}`;
const client = openRedis({
  address,
  ca,
  name,
  readAgain: redisCredentialReloader(connectionFolder, 'broker', address),
});
const lease = new RedisLease(client, prefix, incarnation);
const clusterClock = new ClusterClock(client, prefix);
const amqpConnection =
  amqp &&
  openAmqp({ address: amqp, ca, name, heartbeatSeconds, readAgain: amqpCredentialReloader(connectionFolder, amqp) });
const resultsClient = RedisLocation.ofAddress(address).sharesServerWith(RedisLocation.ofAddress(results))
  ? undefined
  : openRedis({ address: results, ca, name, readAgain: redisCredentialReloader(connectionFolder, 'results', results) });
const heartbeats = new HeartbeatSender(
  heartbeatData,
  amqpConnection ? new RabbitEvents(amqpConnection) : new RedisEvents({ client, db: heartbeatData.db, prefix }),
);
const { work } = new TaskCounters(heartbeatData.tally);
const held = new Set<string>();
let startup: StartupReport = {};
let { gpu, downServer } = workerData as LeaseThreadData;
let batchSizes: LeaseReport['batchSizes'];
let isOnline = false;
let capacity: number | undefined;
let isolatesSuspect = false;
let refusal = { reply: '', untilMs: 0 };
/** When the oldest unanswered ping was sent to the results Redis. */
let pingedAtMs = Infinity;

function post(message: FromLeaseThread): void {
  port?.postMessage(message);
}

async function renew(): Promise<void> {
  try {
    const tags = [...held];
    const room = capacity === undefined ? {} : { room: Math.min(capacity, slots), isolatesSuspect };
    const text = { pool, slots, busy: held.size, ...room, queues, ...startup, ...work.read(Date.now()) };
    const refusedWrite = performance.now() < refusal.untilMs ? refusal.reply : undefined;
    const lacksBroker = isOnline && amqpConnection?.isConnected === false ? true : undefined;
    const lacksResults = performance.now() - pingedAtMs >= resultsPing.withinMs ? true : undefined;
    const clockOffsetMs = clusterClock.offsetMs() || undefined;
    const missing = await lease.renew(
      { ...text, batchSizes, refusedWrite, lacksBroker, lacksResults, clockOffsetMs, ...faultFields() },
      tags,
    );
    void clusterClock.measureIfDue();
    // A message that was released while the request was in progress is not lost.
    const lost = missing.filter((tag) => held.delete(tag));
    if (lost.length > 0) post({ kind: 'Gone', tags: lost });
  } catch (error) {
    post({ kind: 'Trouble', message: (error as Error).message });
  }
}

/** A worker that has lost a required GPU or a server has room only for the tasks that it still runs. */
function faultFields(): Pick<LeaseReport, 'gpu' | 'downServer' | 'room'> {
  return (gpu?.hasStopped ?? downServer) ? { gpu, downServer, room: held.size } : { gpu };
}

async function pingResults(): Promise<void> {
  pingedAtMs = Math.min(pingedAtMs, performance.now());
  // A refusal is a reply too.
  if ((await resultsClient?.ping().catch(refusalIn)) !== undefined) pingedAtMs = Infinity;
}

let isRenewing = false;

/** Renews the lease unless a renewal is still in progress, so that a slow server gets no second request. */
function tick(): void {
  if (isOnline) void heartbeats.send('worker-heartbeat');
  if (isRenewing) return;
  isRenewing = true;
  void renew().finally(() => {
    isRenewing = false;
  });
}

await renew();
post({ kind: 'Begun' });
const timer = setInterval(tick, RENEW_INTERVAL_MS);
const pingTimer = resultsClient && setInterval(() => void pingResults(), resultsPing.everyMs);

function trackInFlight(message: ToLeaseThread): void {
  if (message.kind === 'Held') {
    for (const tag of message.took) held.add(tag);
    for (const tag of message.released) held.delete(tag);
  }
}

function updateReport(message: ToLeaseThread): void {
  if (message.kind === 'Server') downServer = message.down;
  if (message.kind === 'Startup') startup = message.report;
  if (message.kind === 'BatchSizes') batchSizes = message.sizes;
  if (message.kind === 'Gpu') gpu = message.report;
  if (message.kind === 'Room') ({ capacity, isolatesSuspect } = message);
  if (message.kind === 'Refusal') refusal = { reply: message.reply, untilMs: performance.now() + refusalReport.ms };
}

function sendWorkerEvents(message: ToLeaseThread): void {
  if (message.kind === 'Online') {
    isOnline = true;
    void heartbeats.send('worker-online');
  }
  if (message.kind === 'Beat' && isOnline) void heartbeats.send('worker-heartbeat');
}

async function end(): Promise<void> {
  clearInterval(timer);
  clearInterval(pingTimer);
  resultsClient?.disconnect();
  const offlineSent = isOnline ? heartbeats.send('worker-offline') : undefined;
  await lease.end().catch(() => undefined);
  if (amqpConnection !== undefined) {
    await offlineSent;
    await amqpConnection.close();
  }
  client.disconnect();
  port?.close();
}

port.on('message', (message: ToLeaseThread) => {
  trackInFlight(message);
  updateReport(message);
  sendWorkerEvents(message);
  if (message.kind === 'End') void end();
});
