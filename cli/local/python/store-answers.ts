// The request handlers through which Python tasks in a local run use the in-memory broker, results, large values and
// chord counters.
import type { LocalEngine } from '../local-engine.ts';
import { lastResort, type LocalQueues } from '../local-queues.ts';
import type { Answers, Question } from './link-server.ts';

export interface StoreAnswersOptions {
  readonly local: LocalEngine;
  readonly queues: LocalQueues;
  readonly clock: { readonly nowMs: () => number };
  /** Whether the clock of the run differs from the system clock. */
  readonly hasOwnTime: () => boolean;
  /**
   * Called for each message that a task sends and that the Workflow does not wait for, with its task id and the
   * sender's process id.
   */
  readonly onSent?: (id: string, pid: number) => void;
}

interface Published extends Question {
  readonly id: string;
  readonly isOfWorkflow: boolean;
  readonly queue: string;
  readonly priority: number;
  readonly text: string;
}

interface Stored {
  readonly id: string;
  readonly text: string;
}

interface Joined {
  readonly run: string;
  readonly key: string;
  readonly member: string;
  readonly bytes: number;
}

interface OfChord {
  readonly groupId: string;
}

/** Returns the handlers for the requests of `transport.py`, `result_backend.py` and `pool_parts.py`. */
export function storeAnswers({ local, queues, clock, hasOwnTime, onSent }: StoreAnswersOptions): Answers {
  const { broker, results } = local;
  const orders = new Map<string, number>();
  return {
    ...chordAnswers(local),
    ...valueAnswers(local),
    publish: ({ id, pid, isOfWorkflow, queue, priority, text }: Published) => {
      if (!isOfWorkflow) onSent?.(id, pid);
      // Any queue name is accepted: unknown ones go to the fallback queue. The message itself keeps the name that it
      // was sent to.
      return broker.publish([{ queue: queues.names.includes(queue) ? queue : lastResort, priority, text }]);
    },
    revoke: ({ ids, terminate }: { readonly ids: readonly string[]; readonly terminate: boolean }) =>
      broker.revoke(new Set(ids), terminate),
    ownTime: () => (hasOwnTime() ? clock.nowMs() : undefined),
    read: ({ ids }: { readonly ids: readonly string[] }) => results.read(ids),
    store: ({ id, text }: Stored) => results.store([{ id, text }]),
    forget: ({ id }: Pick<Stored, 'id'>) => results.forget([id]),
    note: async ({ id, text, order }: Stored & { readonly order: number }) => {
      if (order < (orders.get(id) ?? 0)) return;
      orders.set(id, order);
      await results.store([{ id, text }]);
    },
  };
}

function valueAnswers({ values, joins }: LocalEngine): Answers {
  return {
    putValue: ({ name, base64 }: { readonly name: string; readonly base64: string }) =>
      values.put(parseValueName(name), Buffer.from(base64, 'base64')),
    getValue: async ({ name }: { readonly name: string }) => (await values.get(parseValueName(name)))?.toString('base64'),
    keptTexts: ({ run, fields }: { readonly run: string; readonly fields: readonly string[] }) =>
      joins.kept(run, fields),
    countJoined: ({ run, key, member, bytes }: Joined) => joins.count(run, key, member, bytes),
  };
}

function chordAnswers({ chords }: LocalEngine): Answers {
  return {
    expectMembers: ({ groupId, members }: OfChord & { readonly members: number }) => chords.expect(groupId, members),
    nestMembers: ({ groupId, nesting }: OfChord & { readonly nesting: string }) => chords.nest(groupId, nesting),
    addMember: ({ groupId }: OfChord) => chords.addMember(groupId),
    reportMember: async (report: Parameters<typeof chords.report>[0]) => {
      if ((await chords.report(report)) === undefined) return undefined;
      const whole = { entries: await chords.entries(report.groupId), nesting: await chords.nesting(report.groupId) };
      await chords.finish(report.groupId);
      return whole;
    },
  };
}

function parseValueName(name: string): { readonly run: string; readonly digest: string } {
  const [run = '', digest = ''] = name.split('/');
  return { run, digest };
}
