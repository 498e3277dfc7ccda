// Delivers a signal to a run through its store. Any process that reaches the store may call it: the operator notices the
// signal by `RunStore.takeSignalled`.

import type { Plan } from '#core/runs/canvas/plan.ts';
import { type SignalRequest, type SignalReply, decideSignal } from '#core/runs/workflow/signals/accept-signal.ts';
import { targetOf } from '#core/runs/workflow/signals/store-signal.ts';
import { type RunKey, type SignalStore, RunStoreUnavailable } from './run-store.ts';

/** A try fails only if the step changed between the read and the write, or if a map was expanded. */
const maxTries = 50;

interface SignalledRun {
  readonly key: RunKey;
  readonly plan: Plan;
  /** The digest of the plan's spec, if somebody may have edited that, for example to remove the `groups` of a step. */
  readonly digest?: string;
}

const specChanged: SignalReply = {
  ok: false,
  refusal: 'Conflict',
  message: 'spec was changed after the run started or got its first signal; delete the Workflow and create it again',
};

/**
 * Once the reply is `ok`, the signal is stored and survives a restart of the operator. `saveTarget` is awaited before
 * each write, with the `target` for a redelivery of this signal. Throws `RunStoreUnavailable`.
 */
export async function deliverSignal(
  store: SignalStore,
  { key, plan, digest }: SignalledRun,
  request: SignalRequest,
  saveTarget?: (target: string) => Promise<void>,
): Promise<SignalReply> {
  for (let tries = 0; tries < maxTries; tries += 1) {
    const [stored, nowMs] = await Promise.all([store.read(key), store.nowMs()]);
    const { reply, write } = decideSignal(plan, stored, request, nowMs);
    if (reply.ok && digest !== undefined && stored?.head.digest !== digest) return specChanged;
    if (write === undefined) return reply;
    if (saveTarget !== undefined) await saveTarget(targetOf(write));
    if (await store.storeSignal(key, write)) return reply;
  }
  throw new RunStoreUnavailable(
    `the run changed each time that signal ${request.name} was about to be stored; send it again`,
  );
}
