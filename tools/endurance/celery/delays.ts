// Adds delayed tasks to the workload of the Celery endurance test: countdowns, retries and `self.replace`. Some are
// long enough that their pool scales to zero while they wait.
import type { SeededRandom } from '../../simulation/kernel/seeded-random.ts';
import type { Canvas, Replacement, Step } from './canvases.ts';

/** The queues of the pools that scale to zero, keyed by the pool's name. */
export const scaleToZeroQueues = { 'seldom-celery': 'seldom-python', 'seldom-node': 'seldom-node' } as const;

/** Longer than a pool needs to start a pod, finish the other tasks of a wave, and scale to zero. */
export const LONG_COUNTDOWN_MS = 45_000;
const WAVE_INTERVAL_MS = 90_000;
/**
 * The maximum duration of a task in a replacement. A longer one could see three worker deaths in a row, and would then
 * rightly fail as a poison message.
 */
const SLOW_MS = 2_000;

/** The same canvases, in which some steps have a countdown, retry by themselves or replace themselves. */
export function withDelays(canvases: readonly Canvas[], random: SeededRandom): readonly Canvas[] {
  return canvases.map((canvas) => ({ ...canvas, steps: canvas.steps.map((step) => delayed(step, random)) }));
}

function delayed(plain: Step, random: SeededRandom): Step {
  const wait = (): number => random.between(50, 4_000);
  const step = random.happens(0.05) ? { ...plain, countdownMs: wait() } : plain;
  if (step.task !== 'work') return step;
  if (random.happens(0.05)) return retrying(step, Array.from({ length: random.between(1, 3) }, wait));
  // Only Celery's tasks can replace themselves.
  if (step.queue !== 'python' || !random.happens(0.02)) return step;
  return replaced(step, random.pick(['chain', 'group'] as const), () => random.pick(['python', 'node']));
}

function retrying(step: Step, retryAfterMs: readonly number[]): Step {
  return { ...step, task: 'insist', retryAfterMs };
}

/** The replacement lasts more than 15 seconds. */
function replaced(step: Step, kind: Replacement['kind'], queueOf: () => string): Step {
  const countdowns = kind === 'chain' ? [0, 5_000, 5_000] : [0, 0, 14_000];
  const steps = countdowns.map((countdownMs, index): Step => {
    const part: Step = { task: 'work', key: `${step.key}/${String(index)}`, queue: queueOf(), hold: SLOW_MS };
    return countdownMs === 0 ? part : { ...part, countdownMs };
  });
  return { ...step, task: 'delegate', replacement: { kind, steps } };
}

/**
 * Canvases for the pools that scale to zero, sent in waves. Each wave has every kind of delay from both senders, and
 * its long countdowns end when the pools have no pod. The last wave comes after the faults, since an outage keeps the
 * pods up.
 */
export function wavesOf(lengthMs: number): readonly Canvas[] {
  const gaps = Math.max(1, Math.floor(lengthMs / WAVE_INTERVAL_MS));
  return Array.from({ length: gaps + 1 }, (_, wave) =>
    (['Client', 'Workflow'] as const).flatMap((sender) =>
      firstStepsOfWave.map((firstOf, index): Canvas => {
        const name = `${sender === 'Client' ? 'c' : 'w'}-wave${String(wave)}-${String(index)}`;
        const first = firstOf(`${name}.0`);
        const steps = [first, stepIn(first.queue, `${name}.1`)];
        return { name, sender, kind: 'chain', steps, afterMs: Math.round((wave * lengthMs) / gaps) };
      }),
    ),
  ).flat();
}

function stepIn(queue: string, key: string): Step {
  return { task: 'work', key, queue, hold: 50 };
}

const firstStepsOfWave: readonly ((key: string) => Step)[] = [
  ...Object.values(scaleToZeroQueues).flatMap((queue) => [
    (key: string) => ({ ...stepIn(queue, key), countdownMs: LONG_COUNTDOWN_MS }),
    (key: string) => retrying(stepIn(queue, key), [LONG_COUNTDOWN_MS, 500]),
  ]),
  ...(['chain', 'group'] as const).map((kind) => {
    const queue = scaleToZeroQueues['seldom-celery'];
    return (key: string) => replaced(stepIn(queue, key), kind, () => queue);
  }),
];
