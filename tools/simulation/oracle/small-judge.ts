import { run48Of } from '#core/base/task-id.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import { slotBytes, slotStateAt, type SlotState } from '#core/workflow/state/slots.ts';
import type { Entry } from '#io/objectless/memory/objectless-data.ts';
import type { ObjectlessChange } from '#io/objectless/objectless-store.ts';
import { parseRun } from '#io/objectless/objectless-text.ts';
import type { SmallChange, SmallEnd, SmallRecord, SmallWrite } from '#io/objectless/small-run-store.ts';
import { parseSmallState, type SmallState } from '#io/objectless/small-state.ts';
import type { Surroundings } from '../surroundings.ts';
import { smallRun, strikingSmallRuns } from './coverage.ts';
import { judgeEndedSlots } from './ended-slots.ts';
import { same, Violation } from './violation.ts';

type Entries = ReadonlyMap<string, Entry>;

const losing = /^(RedisTailLost|RedisFailover|RedisWiped|RunLost|ValuesLost|OutboxLost)/;

/** Holds what small runs write to the promises that the oracle checks at each `advance`. It also counts their states. */
export class SmallJudge {
  readonly #world: Surroundings;
  /** Who took the small runs over last, and when. */
  #taker = { client: '', atMs: 0 };
  #hadLive = false;
  #countedSpells = 0;

  constructor(world: Surroundings) {
    this.#world = world;
  }

  /** Call it just before Redis performs a call that may change its runs without an object, and the answer just after. */
  watch(client: string, method: string, argument: unknown): () => void {
    const { home, oracle } = this.#world;
    const { data } = home.data.objectless;
    const [before, revision] = [new Map(data.entries), data.smallRevision];
    this.countFaults();
    return () => {
      this.#hadLive = [...data.entries.values()].some(isSmall);
      if (method === 'write') this.#judgeTakeOvers(argument as ObjectlessChange, before);
      if (method !== 'writeSmall') return;
      const write = argument as SmallWrite;
      if (revision === write.to) this.#count('Write repeated');
      else if (data.smallRevision !== write.to) this.#count('Write outdated');
      else oracle.check(() => this.#judgeWrite(client, write, before));
    };
  }

  /** Counts the faults that have struck since the last call, if there were small runs. */
  countFaults(): void {
    const { spells } = this.#world.faults;
    for (const { kind } of this.#hadLive ? spells.slice(this.#countedSpells) : [])
      if (strikingSmallRuns.includes(kind)) this.#count(kind);
    this.#countedSpells = spells.length;
  }

  /** How many tasks the records have as waiting for a retry. */
  get retrying(): number {
    const records = [...this.#world.home.data.objectless.data.entries.values()].filter(isSmall);
    return records.flatMap((record) => statesOf(stateOf(record))).filter((state) => state === 'Retrying').length;
  }

  /** What is left when all runs have ended. A pool would keep pods for it. */
  get left(): string | undefined {
    const [held] = this.#world.home.data.objectless.data.smallLedger;
    return held && `the ledger has ${held[1]} tasks of small runs for queue ${held[0]}`;
  }

  #judgeWrite(client: string, write: SmallWrite, before: Entries): void {
    const { oracle, timeline } = this.#world;
    const { from, adds, changes, ends, ledger } = write;
    if (from === undefined && adds.length + changes.length + ends.length + ledger.length === 0) {
      if (this.#hadLive && client !== this.#taker.client) this.#count('Taken over by another leader');
      this.#taker = { client, atMs: timeline.nowMs };
      return;
    }
    const taker = this.#taker;
    oracle.findings.hold('P9', client === taker.client, () => `${client} wrote after ${taker.client} took over`, {
      FenceForgotten: oracle.aftermath.touches(/^Redis(TailLost|Failover)/, taker.atMs),
    });
    if (ledger.some(([, held]) => held > 0)) this.#count('Held back');
    for (const add of adds) this.#judgeAdd(add, before.get(add.name));
    for (const change of changes) this.#judgeChange(change, stateOf(before.get(change.name)));
    for (const end of ends) this.#judgeEnd(end, stateOf(before.get(end.run.metadata.name)));
  }

  #judgeAdd(add: SmallRecord, known: Entry | undefined): void {
    if (this.#world.home.data.objectless.data.entries.get(add.name)?.state !== add.state) return;
    const { rev } = stateOf(add);
    if (parseRun(add.head)?.objectless.isOwed === true) this.#count('Owed a Workflow');
    if (rev > 0) this.#count(known === undefined ? 'Written back' : 'Written over an older one');
    if (known !== undefined && stateOf(known).rev > rev)
      throw new Violation('P2', `${add.name} was replaced by an earlier state`);
  }

  #judgeChange(change: SmallChange, before: SmallState): void {
    const { findings } = this.#world.oracle;
    const after = stateOf(change);
    findings.holdTo('P2', () => same('P2', `the revision of ${change.name}`, after.rev, before.rev + 1));
    judgeEndedSlots(before, after);
    const entries = after.outbox.filter((text) => !before.outbox.includes(text));
    if (entries.length > 0) this.#count('In an outbox');
    let begun = 0;
    for (const [at, is] of statesOf(after).entries()) {
      const was = slotStateAt(before.slots, at);
      if (was !== is && (is === 'Scheduled' || is === 'Running' || is === 'Retrying')) this.#count(is);
      if (isUnsent(was) && is === 'Published') begun += 1;
    }
    const sent = change.messages.length + entries.length;
    findings.hold('P3', sent === begun, () => `${change.name} records ${begun} tasks as sent, with ${sent} messages`);
  }

  #judgeEnd({ run, state }: SmallEnd, before: SmallState): void {
    this.#count('Succeeded');
    judgeEndedSlots(before, state);
    same('P2', `the slots with which ${run.metadata.name} ends`, statesOf(state), statesOf(before));
  }

  #judgeTakeOvers({ writes }: ObjectlessChange, before: Entries): void {
    const { runs, objectless } = this.#world.home.data;
    for (const write of writes) {
      const record = write.is === 'TakeOver' ? before.get(write.run.metadata.name) : undefined;
      if (record === undefined || !isSmall(record) || isSmall(objectless.data.entries.get(record.name))) continue;
      this.#count('Handed over');
      const { uid } = record;
      void runs.read({ uid, run48: run48Of(uid) }).then((stored) => this.#judgeHandedOver(record, stored));
    }
  }

  /** The engine must not send again what the loop has sent. */
  #judgeHandedOver(record: Entry, stored: StoredRun | undefined): void {
    const { oracle } = this.#world;
    const forgets = (state: SlotState, at: number): boolean =>
      stored === undefined || (!isUnsent(state) && isUnsent(slotStateAt(stored.slots, at)));
    const state = stateOf(record);
    const why = (): string => `the engine gets ${record.name} without step ${statesOf(state).findIndex(forgets)}`;
    oracle.hold('P35', !statesOf(state).some(forgets), why, {
      NewRound: state.isLost || oracle.aftermath.lasts(losing),
    });
  }

  #count(event: string): void {
    this.#world.oracle.coverage.add(smallRun, event);
  }
}

function isSmall(entry: Entry | undefined): boolean {
  return entry?.state !== undefined;
}

function isUnsent(state: SlotState): boolean {
  return state === 'Waiting' || state === 'Scheduled';
}

function stateOf(record: { readonly state?: string } | undefined): SmallState {
  const state = parseSmallState(record?.state ?? '');
  if (state === undefined) throw new Violation('P2', `a small run has a state that nobody can read: ${record?.state}`);
  return state;
}

function statesOf({ slots }: SmallState): readonly SlotState[] {
  return Array.from({ length: slots.length / slotBytes }, (_, at) => slotStateAt(slots, at));
}
