import type { Redis } from 'ioredis';
import type { CallReport } from '#core/queues/traffic/throttle.ts';
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { assembleLua } from '../../../scripts/generated/lua-scripts.ts';

const EPOCH_MS = 1_700_000_000_000;
const TIME = '{math.floor(ARGV[3] / 1000), ARGV[3] % 1000 * 1000}';
const sourceOf = (path: string): string =>
  assembleLua(path)
    .map(({ text }) => text)
    .join('\n');
const claimLua = `${sourceOf('io/brokers/queue-rules.lua')}
  local starts, waitMs = startsOf('arp:traffic', 'jobs', ${TIME})
  local tags = {}
  for at = 1, math.min(starts, tonumber(ARGV[1])) do tags[at] = at end
  recordStarts('arp:traffic', 'jobs', ${TIME}, '', tags)
  return {#tags, waitMs}`;
const reportLua = sourceOf('io/brokers/throttling/report-call.lua').replace("redis.call('TIME')", TIME);

/** The scripts of the queue `jobs` with `throttle`, on a real Redis and a clock that the test sets. */
export async function openThrottleLab(client: Redis, throttle: TaskQueueSpec['throttle'] = {}) {
  await new RedisBroker({ client, prefix: '' }).setRules(new Map([['jobs', trafficRulesOf({ throttle })]]));
  const [claimSha, reportSha] = (await Promise.all([claimLua, reportLua].map((lua) => client.script('LOAD', lua)))) as [
    string,
    string,
  ];
  const lab = {
    epochMs: EPOCH_MS,
    nowMs: 0,
    claim: async (most: number) => {
      const [taken, waitMs] = (await client.evalsha(claimSha, 0, most, '', EPOCH_MS + lab.nowMs)) as [number, number];
      return { taken, waitMs };
    },
    /** Resolves to the call's own delay, or to -1 if it keeps its outcome. */
    report: async (calls: string, more: Partial<CallReport> = {}) => {
      const report = { queue: 'jobs', task: 'ask', calls: calls.split(' '), elapsedMs: 0, mayReturn: true, ...more };
      return (await client.evalsha(reportSha, 0, '', JSON.stringify(report), EPOCH_MS + lab.nowMs)) as number;
    },
    /** While it does, `schedule.lua` puts due messages at the back. */
    awaitsTrial: async () => /"starts":[01][,}]/.test((await client.get('arp:traffic:throttled:jobs')) ?? ''),
    /** Moves the clock to the next start, and resolves to the time that has passed and the number of messages. */
    nextStart: async () => {
      const fromMs = lab.nowMs;
      for (;;) {
        const { taken, waitMs } = await lab.claim(100);
        if (taken > 0) return { afterMs: lab.nowMs - fromMs, taken };
        lab.nowMs += waitMs;
      }
    },
  };
  return lab;
}

export type ThrottleLab = Awaited<ReturnType<typeof openThrottleLab>>;

export const refusal = (retryAfterMs?: number): Pick<CallReport, 'error'> => ({
  error: { classes: ['RateLimitError', 'Exception'], status: 429, retryAfterMs },
});

export interface Workload {
  readonly prompts: readonly number[];
  /** Returns undefined if the API accepts the prompt, and otherwise its error. */
  readonly ask: (tokens: number, nowMs: number) => Pick<CallReport, 'error'> | undefined;
  readonly answerMs: number;
  /** As in a quorum queue. */
  readonly returnsToBack?: boolean;
}

const SLOTS = 32;
const REFUSAL_MS = 30;

/** Runs prompts in 32 slots. Resolves to the time of the last start, and the prompts that ended with their error. */
export async function runPrompts(lab: ThrottleLab, { prompts, ask, answerMs, returnsToBack }: Workload) {
  const waiting = [...prompts.keys()];
  const failed: number[] = [];
  const events: { readonly atMs: number; readonly happen: () => unknown }[] = [];
  const after = (ms: number, happen: () => unknown) => events.push({ atMs: lab.nowMs + ms, happen });
  let running = 0;
  let lastStartMs = 0;
  const start = (nth: number): void => {
    const refused = ask(prompts[nth] ?? 0, lab.nowMs);
    const elapsedMs = refused ? REFUSAL_MS : answerMs;
    running += 1;
    if (!refused) lastStartMs = lab.nowMs;
    const giveBack = async (hasEta: boolean) =>
      returnsToBack === true || (hasEta && (await lab.awaitsTrial())) ? waiting.push(nth) : waiting.unshift(nth);
    after(elapsedMs, async () => {
      const delayMs = await lab.report(String(nth), { elapsedMs, ...refused });
      running -= 1;
      if (delayMs >= 0) after(delayMs, () => giveBack(delayMs > 0));
      else if (refused) failed.push(nth);
    });
  };
  while (waiting.length + events.length > 0) {
    const wanted = Math.min(SLOTS - running, waiting.length);
    const { taken, waitMs } = wanted > 0 ? await lab.claim(wanted) : { taken: 0, waitMs: Infinity };
    waiting.splice(0, taken).forEach(start);
    events.sort((one, other) => one.atMs - other.atMs);
    const nextMs = events[0]?.atMs ?? Infinity;
    lab.nowMs = Math.min(nextMs, lab.nowMs + waitMs);
    if (lab.nowMs === nextMs) await events.shift()?.happen();
  }
  return { lastStartMs, failed };
}
