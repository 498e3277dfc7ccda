import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';

/** What a Celery client said about the message of one task. A Workflow's spec cannot say it. */
export interface SentMessage {
  /** The `task_id` that the client gave. It is the id of the first attempt. */
  readonly id?: string;
  /** The `root_id` and `parent_id` in the options of the signature. */
  readonly rootId?: string;
  readonly parentId?: string;
  /** A priority of RabbitMQ above 9. The task's own `priority` is 9 then. */
  readonly priority?: number;
  /**
   * By their names on the wire: the client's own headers, `stamps`, `stamped_headers`, `group`, `group_index`, `shadow`,
   * `argsrepr`, `kwargsrepr`.
   */
  readonly headers?: Readonly<Record<string, JsonText>>;
  /** Only on the first tasks of an errback that is called because a chord's body cannot run. */
  readonly inPlaceOf?: BodyCall;
}

/** A task of a chord's body. When the header fails, Celery tells errbacks about this call and not about the failed one. */
export interface BodyCall {
  readonly id?: string;
  readonly task: string;
  readonly args: readonly JsonText[];
  readonly kwargs: JsonText;
  /** Whether the errback gets a ChordError around the exception. Those of a body that is a group do not. */
  readonly asChordError: boolean;
}

/** What holds for a whole canvas that a Celery client sent. */
export interface SentRun {
  /** The id of the message that carried the canvas. */
  readonly id: string;
  /** The `root_id` and `parent_id` of that message, if a task sent it. */
  readonly rootId?: string;
  readonly parentId?: string;
  /** Headers of that message, which every task gets unless its own signature has one of the same name. */
  readonly headers?: Readonly<Record<string, JsonText>>;
  /** True when `arpeggio_celery` sent it. Its caller knows nothing of Arpeggio and expects what Celery does. */
  readonly asCelery?: true;
}

/** A Celery client that called a template by its name. It gives no ids, so the run is otherwise like any Workflow's. */
export type TemplateCaller = Pick<SentRun, 'headers'>;

/**
 * What differs among the members of a folded group, for one task of its `each`. Every list has one entry for each member,
 * and null stands for none. A list replaces the task's own field, or its own header of that name.
 */
export interface ByMember {
  /** Each entry is the text of a list. */
  readonly args?: readonly JsonText[];
  readonly kwargs?: readonly JsonText[];
  readonly ids?: readonly (string | null)[];
  readonly rootIds?: readonly (string | null)[];
  readonly parentIds?: readonly (string | null)[];
  readonly headers?: Readonly<Record<string, readonly (JsonText | null)[]>>;
}

/** What the client said about the message of one member, given what all members share. */
export function memberMessage(shared: SentMessage | undefined, by: ByMember, member: number): SentMessage | undefined {
  if ((by.ids ?? by.rootIds ?? by.parentIds ?? by.headers) === undefined) return shared;
  const [id, rootId, parentId] = [by.ids, by.rootIds, by.parentIds].map((list) => list?.[member] ?? undefined);
  const own = Object.entries(by.headers ?? {}).flatMap(([name, texts]) => {
    const text = texts[member] ?? null;
    return text === null ? [] : [[name, text] as const];
  });
  const headers = own.length === 0 ? undefined : { ...shared?.headers, ...Object.fromEntries(own) };
  return { ...shared, ...defined({ id, rootId, parentId, headers }) };
}
