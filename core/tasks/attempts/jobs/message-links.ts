// Reads a task's place in a native canvas from a message that still waits in its queue. A worker reports the same once
// it has taken the message (`python/arpeggio_launcher/attempts/canvas_links.py`).
import { fieldsOf, jsonIn, objectOf, stringOf, type Fields } from '#core/base/json-fields.ts';
import { parsePythonJson } from '#core/base/python-json.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { decodeBase64 } from '#core/celery/base64.ts';
import type { Inflate } from '#core/celery/decode-task-message.ts';
import { stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import { realTaskNameOf } from '#core/celery/values/large-value.ts';
import { messageOfEntry, parseObjectOrUndefined, type ListEntry } from '#core/queues/contents/list-entry.ts';
import { replacesHeader } from '../attempt-event.ts';
import { outlineLimits, parseCanvasLinks } from './canvas-links.ts';
import type { JobRecord } from './job-records.ts';

export interface WaitingMessage {
  readonly entry: ListEntry;
  readonly isScheduled: boolean;
  /** The name of its TaskQueue. */
  readonly queue: string;
  readonly seenAtMs: number;
}

/** Undefined for a step of a run, and for a message without a task id. */
export function recordOfMessage(
  { entry, isScheduled, queue, seenAtMs }: WaitingMessage,
  inflate?: Inflate,
): JobRecord | undefined {
  const message = parseObjectOrUndefined(messageOfEntry(entry).text) ?? {};
  const headers = fieldsOf(message['headers']);
  const { id, parent_id: parent, root_id: root, group, group_index: groupIndex, retries } = headers;
  if (typeof id !== 'string' || isOfRun(id, headers)) return undefined;
  const embed = embedOf(message, inflate);
  const outliner = new Outliner(group);
  const next = outliner.outline(outliner.following(embed ?? {}));
  return {
    id,
    task: stringOf(realTaskNameOf(headers)) ?? '',
    queue,
    state: isScheduled ? 'Scheduled' : 'Queued',
    retries: typeof retries === 'number' ? retries : 0,
    beganAtMs: seenAtMs,
    parentId: stringOf(parent),
    groupIndex: typeof groupIndex === 'number' ? groupIndex : undefined,
    canvas: parseCanvasLinks({ next, groups: [...outliner.groups], rootId: root === id ? undefined : root }),
    isUnread: embed === undefined,
  };
}

function isOfRun(id: string, headers: Fields): boolean {
  const isStep = decodeTaskId(id) !== undefined || fieldsOf(headers[stepIdHeader])[1] === id;
  return isStep || typeof headers[replacesHeader] === 'string';
}

/** The third part of the body. Undefined unless the body is JSON, and short enough to have been read. */
function embedOf(message: Fields, inflate: Inflate | undefined): Fields | undefined {
  const body = stringOf(message['body']) ?? '';
  const compression = stringOf(fieldsOf(message['headers'])['compression']);
  if (message['content-type'] !== 'application/json') return undefined;
  const isBase64 = fieldsOf(message['properties'])['body_encoding'] === 'base64';
  const plain = (): string | undefined => (isBase64 ? decodeBase64(body) : body);
  const parts = jsonIn(compression === undefined ? plain() : inflate?.(compression, body), parsePythonJson);
  return Array.isArray(parts) ? fieldsOf(parts[2]) : undefined;
}

class Outliner {
  readonly groups = new Set<unknown>();
  #remaining: number = outlineLimits.steps;

  constructor(group: unknown) {
    this.#addGroup(group);
  }

  /** The signatures that follow a task, in order. The last of them may have further ones in its options. */
  following(embed: Fields): readonly unknown[] {
    let signatures: readonly unknown[] = [];
    let { chain, chord } = embed;
    for (let round = 0; round < outlineLimits.steps; round += 1) {
      const added = [...listOf(chain).toReversed(), ...(objectOf(chord) === undefined ? [] : [chord])];
      if (added.length === 0) break;
      signatures = signatures.concat(added);
      const options = optionsOf(added.at(-1));
      const end = optionsOf(endOf(added.at(-1)));
      this.#addGroup(end['group_id']);
      chain = options['chain'];
      chord = options['chord'] ?? end['chord'];
    }
    return signatures;
  }

  /** Of a long list, the first signatures and the last. A client's result has the id of the last. */
  outline(signatures: readonly unknown[]): readonly unknown[] {
    const last = signatures.length - 1;
    const steps = [] as unknown[];
    while (steps.length < Math.min(last, outlineLimits.inList - 1) && this.#remaining > 0)
      steps.push(this.#stepOf(signatures[steps.length]));
    if (steps.length < last) steps.push(last - steps.length);
    return last < 0 ? steps : [...steps, this.#stepOf(signatures[last])];
  }

  #stepOf(signature: unknown): unknown {
    this.#remaining -= 1;
    // Only a message that was nested on purpose gets this far.
    if (this.#remaining < -outlineLimits.steps) return 1;
    const { subtask_type: kind, task } = fieldsOf(signature);
    const { task_id: id } = optionsOf(signature);
    const { tasks, header, body } = partsOf(signature);
    if (kind === 'chain') return { chain: this.outline(listOf(tasks)) };
    if (kind === 'chord') return { chain: [{ group: this.outline(membersOf(header)) }, this.#stepOf(body)] };
    // Celery sends the tasks of `chunks` with new ids.
    if (kind !== 'group') return kind === 'chunks' ? 1 : [task, id];
    this.#addGroup(id);
    return { group: this.outline(membersOf(signature)) };
  }

  #addGroup(group: unknown): void {
    if (typeof group === 'string') this.groups.add(group);
  }
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const kindOf = (signature: unknown): unknown => fieldsOf(signature)['subtask_type'];
const optionsOf = (signature: unknown): Fields => fieldsOf(fieldsOf(signature)['options']);
const partsOf = (signature: unknown): Fields => fieldsOf(fieldsOf(signature)['kwargs']);

/** The header of a chord is a group or a list, and so are the tasks of a group. */
function membersOf(group: unknown): readonly unknown[] {
  let members = group;
  while (kindOf(members) === 'group') members = partsOf(members)['tasks'];
  return objectOf(members) === undefined ? listOf(members) : [members];
}

/** The innermost signature whose end is the end of this one. */
function endOf(signature: unknown): unknown {
  for (let end = signature; ;) {
    const { tasks, body } = partsOf(end);
    const inner = kindOf(end) === 'chord' ? body : kindOf(end) === 'chain' ? listOf(tasks).at(-1) : undefined;
    if (inner === undefined) return end;
    end = inner;
  }
}
