import { expect, test, vi } from 'vitest';
import type { ControlReply } from '#core/celery/control-message.ts';
import { revokedBefore } from '#io/brokers/revoked-before.ts';
import type { AsksWorkers } from '#io/brokers/worker-replies.ts';

const reply: ControlReply = { nodename: 'celery@a', ticket: 't', answer: ['unwanted'] };

/** One worker hears each question, and answers from the nth on. */
function answering(nth: number) {
  let asked = 0;
  const ask = vi.fn<AsksWorkers['ask']>(() =>
    Promise.resolve({ heard: 1, replies: [(asked += 1) < nth ? [] : [reply]] }),
  );
  return { ask };
}

test('a worker that is too busy to say what was revoked is asked again', async () => {
  const workers = answering(3);
  expect(await revokedBefore(workers)).toEqual(['unwanted']);
  expect(workers.ask).toHaveBeenCalledTimes(3);
});

test('a worker that never answers is given up', async () => {
  const workers = answering(Infinity);
  expect(await revokedBefore(workers)).toEqual([]);
  expect(workers.ask).toHaveBeenCalledTimes(15);
});

test('without workers, one question is enough', async () => {
  const ask = vi.fn<AsksWorkers['ask']>(() => Promise.resolve({ heard: 0, replies: [[]] }));
  expect(await revokedBefore({ ask })).toEqual([]);
  expect(ask).toHaveBeenCalledOnce();
});
