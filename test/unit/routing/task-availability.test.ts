import { expect, test } from 'vitest';
import { type WorkerGroup, taskAvailabilityOf } from '#core/queues/routing/task-availability.ts';

const crew = (pool: string, image: string, hasRefused = false): WorkerGroup => ({ pool, image, hasRefused });
const long = 60_000;

test.each([
  { why: 'one image that does not know it', crews: [crew('a', '1', true)], forMs: long, want: 'Nowhere' },
  { why: 'one such image, a moment after it was asked', crews: [crew('a', '1', true)], forMs: 100, want: undefined },
  { why: 'a rollout', crews: [crew('a', '1', true), crew('a', '2')], forMs: 100, want: 'Elsewhere' },
  {
    why: 'a rollout of a tag that moved',
    crews: [crew('a', '1', true), crew('a', '1')],
    forMs: long,
    want: 'Elsewhere',
  },
  {
    why: 'both sides of a rollout refused',
    crews: [crew('a', '1', true), crew('a', '2', true)],
    forMs: long,
    want: 'Nowhere',
  },
  {
    why: 'another pool of another image',
    crews: [crew('a', '1', true), crew('b', '2')],
    forMs: long,
    want: 'Elsewhere',
  },
  {
    why: 'another pool of the same image',
    crews: [crew('a', '1', true), crew('b', '1')],
    forMs: long,
    want: 'Nowhere',
  },
  { why: 'no pool serves the queue', crews: [], forMs: long, want: 'Nowhere' },
  { why: 'no record of which worker refused', crews: [crew('a', '1')], forMs: long, want: 'Elsewhere' },
])(
  'after a worker reports a task as unregistered, the operator expects other workers to know it only if their code may differ: $why',
  ({ crews, forMs, want }) => expect(taskAvailabilityOf(crews, forMs)).toBe(want),
);
