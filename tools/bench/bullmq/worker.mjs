// The benchmark's worker for BullMQ. Its arguments: the folder in which BullMQ is installed, Redis' URL, queue, slots.
import { createRequire } from 'node:module';
import { join } from 'node:path';

const [folder, url, queue, slots] = process.argv.slice(2);
const { Worker } = createRequire(join(folder, 'package.json'))('bullmq');

let chainBeganMs = 0;

const tasks = {
  noop: async () => null,
  fail: () => Promise.reject(new Error('as it should')),
  // A variable passes the time on, because reading a child's result would cost each step a round trip.
  begin: async () => (chainBeganMs = performance.now()),
  span: async () => performance.now() - chainBeganMs,
  // These pass the time on as a result, as the steps of a chain in Arpeggio and Celery do.
  beginPassing: async () => [performance.now(), performance.now()],
  spanPassing: async (job) => [Object.values(await job.getChildrenValues())[0][0], performance.now()],
  count: async (job) => Object.keys(await job.getChildrenValues()).length,
};

// Automatic pipelining in ioredis makes this worker slower, so it stays off.
const worker = new Worker(queue, (job) => tasks[job.name](job), {
  connection: { url },
  concurrency: Number(slots),
});
worker.on('error', (error) => console.error(error));
await worker.waitUntilReady();
console.log('ready');
