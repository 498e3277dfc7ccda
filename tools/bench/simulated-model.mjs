// The TypeScript side of the row `batched-calls`: the model of `celery/simulated_model_app.py`.
import { task } from 'arpeggio';

const batchSize = Number(process.env.BENCH_BATCH_SIZE);
const numbers = Array.from({ length: 384 }, (_, at) => at / 383);
const device = new Int32Array(new SharedArrayBuffer(4));

/** Blocks its thread, as a native runtime does. A timer would round to milliseconds. */
function model(items, result) {
  Atomics.wait(device, 0, 0, 3 + 0.03 * items.length);
  return items.map(() => result);
}

export const label = task({ batchSize }, (items) => model(items, 'cat'));
export const vector = task({ batchSize }, (items) => model(items, numbers));
