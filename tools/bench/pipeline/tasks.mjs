// The TypeScript side of the row `pipeline`: the tasks of `pipeline_app.py`, with the times of `pipeline_stages.py`.
import { setTimeout as sleep } from 'node:timers/promises';
import { task } from 'arpeggio';

const batchSize = 32;
const decodeMs = 12.5;
const maxPassages = 20;
const callDevice = (items) => sleep(34 + 0.5 * items.length);
const textOf = (number) => `${String(number).padStart(8)} is a text`;

export const decode_list = (numbers) => sleep(decodeMs * numbers.length, numbers.map(textOf));

export async function infer_list(texts) {
  await callDevice(texts);
  return texts.map((text) => [Number(text.slice(0, 8)), ...Array.from({ length: 15 }, () => 0.5)]);
}

export async function save_list(vectors) {
  await callDevice(vectors);
  return vectors.map(([number]) => number);
}

export const decode = task({ batchSize }, (numbers) => decode_list(numbers));
export const infer = task({ batchSize }, (texts) => infer_list(texts));
export const save = task({ batchSize }, (vectors) => save_list(vectors));

export const load = task({ batchSize }, async (numbers) => {
  await sleep((decodeMs / 10) * numbers.length);
  return numbers.map((number) => textOf(number).padEnd(100_000, 'x'));
});

export const split = task({ batchSize: 4 }, async (documents) => {
  const passages = documents.map((each) => Array.from({ length: 1 + (each % maxPassages) }, () => textOf(each)));
  await sleep(decodeMs * passages.flat().length);
  return passages;
});

export const lists = (items) =>
  Array.from({ length: Math.ceil(items / batchSize) }, (_, nth) =>
    Array.from({ length: Math.min(batchSize, items - nth * batchSize) }, (_, at) => nth * batchSize + at),
  );

export const total = (saved) => saved.flat().reduce((sum, number) => sum + number + 1, 0);
