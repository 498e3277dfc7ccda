// Lets a TypeScript worker claim the end of a step in a worker-driven run (a small canvas whose workers send each next
// step), by calling `claim.lua`. Only a worker whose claim is granted sends the next steps of the canvas. It
// also tells the worker whether a redelivered step has ended.
import type { Redis } from 'ioredis';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { RedeliveredStep } from '#core/tasks/execution/redelivered-step.ts';
import type { ClaimVerdict, StepClaim } from '#core/runs/worker-driven/step-claim.ts';
import { claimStepsLua, hasStepEndedLua } from '../../brokers/lua-scripts.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { CallBatcher } from '../../redis/call-batcher.ts';
import { redisScript } from '../../redis/redis-script.ts';
import type { StepClaims } from '../record-store.ts';
import { currentResultKeyPrefix } from './record-writer.ts';

const claimSteps = redisScript(claimStepsLua);
const hasStepEnded = redisScript(hasStepEndedLua);

export class RedisStepClaims implements StepClaims {
  readonly #client: Redis;
  readonly #prefix: string;
  readonly #resultKeys: string;
  readonly #claims: CallBatcher<ClaimVerdict[], readonly string[]>;

  /** `client` is the results Redis, and `prefix` the connection's `resultKeyPrefix`. */
  constructor(client: Redis, prefix: string) {
    this.#client = client;
    this.#prefix = prefix;
    this.#resultKeys = currentResultKeyPrefix(prefix);
    this.#claims = new CallBatcher(
      (claims) => withBrokerErrors(claimSteps.run(client, [], [prefix, ...claims.flat()])) as Promise<ClaimVerdict[]>,
    );
  }

  /** Steps that end in the same tick share one script call. */
  async claim({ uid, stepId, outcome, isChordMember }: StepClaim): Promise<ClaimVerdict> {
    const step = String(decodeTaskId(stepId)?.step);
    const { answer, at } = this.#claims.add([uid, step, outcome, this.#resultKeys + stepId, isChordMember ? '1' : '']);
    return (await answer)[at] ?? 'TakenOver';
  }

  async hasEnded({ stepId, workerDrivenIndex, isChordMember }: RedeliveredStep): Promise<boolean> {
    const step = [stepId, this.#resultKeys + stepId, String(workerDrivenIndex ?? ''), isChordMember ? '1' : ''];
    return (await withBrokerErrors(hasStepEnded.run(this.#client, [], [this.#prefix, ...step]))) === 1;
  }
}
