import { run48Of } from '#core/base/task-id.ts';
import { planVersion } from '#core/canvas/plan.ts';
import type { Destination } from '#core/workflow/state/destination.ts';
import type { QueueAddress } from '../../brokers/operator-broker.ts';
import type { ScriptArgument } from '../../redis/redis-script.ts';
import { afterlifeSeconds } from '../../runs/run-keys.ts';
import { rememberedMs, rememberedNames } from '../objectless-store.ts';
import { headText } from '../objectless-text.ts';
import type { SmallChange, SmallWrite } from '../small-run-store.ts';
import { hexOf } from '../small-state.ts';

/** Stands before the head of a live small run, so that versions without small runs do not take it for one of theirs. */
export const smallMark = 'small ';

export interface SmallPlace {
  readonly prefix: string;
  readonly db: number;
  readonly addressOf: (destination: Destination) => QueueAddress;
}

/** The messages for one list, and the runs that send them. */
export interface SmallList extends QueueAddress {
  readonly goesFirst: boolean;
  readonly messages: string[];
  readonly names: string[];
}

export function listsOf(changes: readonly SmallChange[], { addressOf }: SmallPlace): readonly SmallList[] {
  const lists = new Map<string, SmallList>();
  for (const { name, messages } of changes)
    for (const { destination, message, goesFirst = false } of messages) {
      const key = `${destination.priority}/${destination.isForCelery}/${goesFirst}/${destination.queue}`;
      const list = lists.get(key) ?? { ...addressOf(destination), goesFirst, messages: [], names: [] };
      lists.set(key, list);
      list.messages.push(message);
      list.names.push(name);
    }
  return [...lists.values()];
}

/** The arguments of `write-small.lua`. Numbers that Redis is to get are texts, because Lua would round them. */
export function smallArguments(write: SmallWrite, lists: readonly SmallList[], place: SmallPlace): ScriptArgument[] {
  const { from, to, nowMs, adds, changes, ends, ledger } = write;
  const request = JSON.stringify({
    ...{ from, to, now: String(nowMs), prefix: place.prefix, db: place.db },
    ...{ afterlife: String(afterlifeSeconds), planVersion: String(planVersion) },
    ...{ mostNames: rememberedNames, oldestName: String(nowMs - rememberedMs) },
    ...{ adds: adds.length, changes: changes.length, ends: ends.length },
    ledger: ledger.map(([queue, held]) => [queue, String(held)]),
    lists: lists.map(({ db, list, bell, goesFirst, messages }) => ({
      db,
      list,
      bell,
      goesFirst,
      count: messages.length,
    })),
  });
  const args: ScriptArgument[] = [request];
  for (const { name, uid, head, spec, state, apart } of adds)
    args.push(name, uid, run48Of(uid), smallMark + head, spec, state, apart);
  for (const { name, state } of changes) args.push(name, state);
  for (const { run, state, expiresAtMs } of ends) {
    const { name, uid } = run.metadata;
    args.push(name, uid, run48Of(uid), headText(run), expiresAtMs, run.objectless.isOwed === true ? '1' : '');
    args.push(state.rev, state.begunAtMs, hexOf(state.slots));
  }
  // What is pushed last to the front is taken first.
  for (const { messages, goesFirst } of lists) args.push(...(goesFirst ? messages.toReversed() : messages));
  return args;
}
