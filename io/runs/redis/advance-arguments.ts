// Encodes one state change of a run (outcomes to record, messages to publish) as the flat argument list of the Lua
// script in `advance.lua`.
import {
  type AdvanceRequest,
  type Dispatch,
  type Expansion,
  type Publish,
  type SlotRecord,
  discardsOf,
  type Discards,
} from '#core/runs/workflow/state/advance.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import { slotWords, type Slot, type SlotWords } from '#core/runs/workflow/state/slots.ts';
import type { QueueAddress } from '../../brokers/operator-broker.ts';
import type { ScriptArgument } from '../../redis/redis-script.ts';
import { signalField, mapField } from './decode-run.ts';

export interface AdvanceContext {
  readonly addressOf: (destination: Destination) => QueueAddress;
  /** The Redis database of the run. */
  readonly db: number;
  /** The key prefix of the backlog counts in the run's shard. */
  readonly ledgers: string;
}

/**
 * Adjacent state slots with the same value become one entry, and messages are grouped by list. A fan-out therefore
 * costs the script one command, not one for each message.
 */
export function advanceArguments(
  request: AdvanceRequest,
  { db, ledgers, addressOf }: AdvanceContext,
): ScriptArgument[] {
  const { expansions, backlogCounts } = request;
  const queues = groupByList(request.publishes, (dispatch) => addressedTo(dispatch, { db, addressOf }));
  const slots = slotRangesOf(request.publishes, () => true);
  const records = slotRangesOf(request.records, (a, b) => (a.keep === undefined) === (b.keep === undefined));
  const args = [...headArguments(request, db)];
  args.push(ledgers, queues.length, backlogCounts.length, expansions.length, slots.length, records.length);
  for (const { db, list, bell, messages, goesFirst } of queues)
    args.push(db, list, bell, goesFirst ? -messages.length : messages.length);
  for (const { queue, held } of backlogCounts) args.push(queue, Math.max(0, held));
  for (const each of expansions) args.push(...expansionArguments(each));
  for (const { first, members, words } of slots) args.push(first, members.length, ...words);
  for (const range of records) pushRecords(args, range);
  // Messages pushed to the front are taken in reverse order.
  for (const { messages, goesFirst } of queues) args.push(...(goesFirst ? messages.toReversed() : messages));
  pushDiscards(args, discardsOf(request));
  return args;
}

function pushDiscards(args: ScriptArgument[], discards: Discards | undefined): void {
  if (discards === undefined) return;
  args.push(discards.signals.length);
  for (const key of discards.signals) args.push(signalField(key));
  for (const at of discards.slots) args.push(at);
}

function expansionArguments({ step, isInner, base, count, width, groups = '' }: Expansion): ScriptArgument[] {
  return [mapField(step, isInner === true), base, count, width, groups];
}

function headArguments(
  { fence, rev, signalled, cancel, publishes, newRound }: AdvanceRequest,
  db: number,
): ScriptArgument[] {
  const isMoreThanCleanUp = publishes.some((publish) => !publish.isCleanUp) ? '1' : '0';
  const first = [fence, signalled === undefined ? rev : `${rev} ${signalled}`, cancel ?? '', db, isMoreThanCleanUp];
  if (newRound === undefined) return [...first, '', '', ''];
  return [...first, newRound.atTicks, Buffer.from(newRound.slots), newRound.retried];
}

/** Within one range, either all records retain a text or none does. */
function pushRecords(args: ScriptArgument[], { first, members, words }: SlotRange<SlotRecord>): void {
  args.push(first, members.length, ...words, members[0]?.keep === undefined ? '0' : '1');
  for (const { keep } of members) if (keep !== undefined) args.push(keep);
}

/** Changes of adjacent state slots to the same value. */
interface SlotRange<T> {
  readonly first: number;
  /**
   * The state slot as two numbers. With buffers among the arguments, the client would assemble a large call piece by
   * piece.
   */
  readonly words: SlotWords;
  readonly members: T[];
}

/** Groups changes into ranges of state slots. Changes of the same slot stay in their order. */
function slotRangesOf<T extends { readonly at: number; readonly slot: Slot }>(
  changes: readonly T[],
  isAlike: (one: T, other: T) => boolean,
): readonly SlotRange<T>[] {
  const ranges: SlotRange<T>[] = [];
  for (const change of changes.toSorted((one, other) => one.at - other.at)) {
    const words = slotWords(change.slot);
    const last = ranges.at(-1);
    const before = last?.members.at(-1);
    const continues = last !== undefined && before?.at === change.at - 1 && areEqual(last.words, words);
    if (continues && isAlike(before, change)) last.members.push(change);
    else ranges.push({ first: change.at, words, members: [change] });
  }
  return ranges;
}

function areEqual(one: SlotWords, other: SlotWords): boolean {
  return one[0] === other[0] && one[1] === other[1];
}

/** The messages for one list. The list `''` is the outbox. */
interface ListBatch extends QueueAddress {
  readonly messages: string[];
  readonly goesFirst: boolean;
}

type AddressedMessage = QueueAddress & { readonly message: string; readonly goesFirst: boolean };

function groupByList(
  publishes: readonly Publish[],
  address: (dispatch: Dispatch) => AddressedMessage,
): readonly ListBatch[] {
  const queues = new Map<string, ListBatch>();
  for (const { dispatch } of publishes) {
    const { db, list, bell, message, goesFirst } = address(dispatch);
    const name = `${db}/${list.length}/${list}${bell}/${goesFirst}`;
    const queue = queues.get(name);
    if (queue === undefined) queues.set(name, { db, list, bell, messages: [message], goesFirst });
    else queue.messages.push(message);
  }
  return [...queues.values()];
}

function addressedTo(
  dispatch: Dispatch,
  { db, addressOf }: Pick<AdvanceContext, 'db' | 'addressOf'>,
): AddressedMessage {
  if (dispatch.by === 'Outbox') return { db, list: '', bell: '', message: dispatch.entry, goesFirst: false };
  const { destination, message, goesFirst = false } = dispatch;
  return { ...addressOf(destination), message, goesFirst };
}
