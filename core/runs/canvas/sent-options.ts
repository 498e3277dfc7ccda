// Types for the options of a canvas that a Celery client sent, such as task ids and custom headers. A Workflow's spec
// has no fields for them, so they are attached to the canvas and its plan instead.
import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';

/** The options that a Celery client set for the message of one task. */
export interface SentMessage {
  /** The client id (`task_id`). The first attempt uses it. */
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

/** A task of a chord's body. When the header fails, Celery passes errbacks this call instead of the one that failed. */
export interface BodyCall {
  readonly id?: string;
  readonly task: string;
  readonly args: readonly JsonText[];
  readonly kwargs: JsonText;
  /** Whether the exception is wrapped in a ChordError for the errback. It is not if the body is a group. */
  readonly asChordError: boolean;
}

/** The options that apply to an entire sent canvas. */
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

/**
 * A Celery client that called a template by name. It sets no ids, so the run is otherwise like that of any Workflow.
 */
export type TemplateCaller = Pick<SentRun, 'headers'>;

/**
 * The per-member values for one task of a group that was collapsed into a map. Every list has one entry per member,
 * with null for none. A list overrides the task's field or header of that name.
 */
export interface ByMember {
  /** Each entry is the JSON text of a list. */
  readonly args?: readonly JsonText[];
  readonly kwargs?: readonly JsonText[];
  readonly ids?: readonly (string | null)[];
  readonly rootIds?: readonly (string | null)[];
  readonly parentIds?: readonly (string | null)[];
  readonly headers?: Readonly<Record<string, readonly (JsonText | null)[]>>;
}

/** Merges the message options that all members share with those of one member. */
export function memberMessage(shared: SentMessage | undefined, by: ByMember, member: number): SentMessage | undefined {
  if ((by.ids ?? by.rootIds ?? by.parentIds ?? by.headers) === undefined) return shared;
  const [id, rootId, parentId] = [by.ids, by.rootIds, by.parentIds].map((list) => list?.[member] ?? undefined);
  const memberHeaders = Object.entries(by.headers ?? {}).flatMap(([name, texts]) => {
    const text = texts[member] ?? null;
    return text === null ? [] : [[name, text] as const];
  });
  const headers = memberHeaders.length === 0 ? undefined : { ...shared?.headers, ...Object.fromEntries(memberHeaders) };
  return { ...shared, ...defined({ id, rootId, parentId, headers }) };
}
