// Delivers a signal to a run through its store. Any process that reaches the store may call it: the operator notices the
// signal by `RunStore.takeSignalled`.

import type { Plan } from '#core/canvas/plan.ts';
import { type SignalRequest, type SignalReply, decideSignal } from '#core/workflow/signals/accept-signal.ts';
import { type RunStore, type RunKey, RunStoreUnavailable } from './run-store.ts';

/** A try fails only if the step changed between the read and the write, or if a map was expanded. */
const maxTries = 50;

/** Once the reply is `ok`, the signal is stored and survives a restart of the operator. Throws `RunStoreUnavailable`. */
export async function deliverSignal(
  store: Pick<RunStore, 'read' | 'nowMs' | 'storeSignal'>,
  { key, plan }: { readonly key: RunKey; readonly plan: Plan },
  request: SignalRequest,
): Promise<SignalReply> {
  for (let tries = 0; tries < maxTries; tries += 1) {
    const [stored, nowMs] = await Promise.all([store.read(key), store.nowMs()]);
    const { reply, write } = decideSignal(plan, stored, request, nowMs);
    if (write === undefined || (await store.storeSignal(key, write))) return reply;
  }
  throw new RunStoreUnavailable(
    `the run changed each time that signal ${request.name} was about to be stored; send it again`,
  );
}
