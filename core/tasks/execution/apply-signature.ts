// Turns a Celery signature (a task, chain, group or chord) into the messages to publish, as `Signature.apply_async`
// does. The Node worker uses it to continue canvases that Celery clients sent directly, without the operator.
import { elements } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { ok, type Result } from '#core/base/result.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { decodeSignature, encodeSignature, listOption, stringOption, type Signature } from '#core/celery/signature.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import {
  bodyOf,
  chordParts,
  userOptionsOf,
  asHeaderMember,
  membersOf,
  reportedResultCount,
  resultTuple,
  stepsOf,
  appendListOptions,
  withOptions,
  type Option,
} from './composite-signatures.ts';
import { messageDraftOf, type SuccessorInput } from './task-draft.ts';

/** The messages that a signature becomes, and the result tuple that its parent lists among its children. */
export interface AppliedSignature {
  readonly drafts: readonly TaskMessageDraft[];
  readonly child: JsonText;
  /** The chords whose headers are among the drafts, by group. They must be stored before the drafts are published. */
  readonly chords: ReadonlyMap<string, ChordHeader>;
}

export interface ChordHeader {
  /** How many results its members report. */
  readonly reports: number;
  /** How the results are nested, as a result tuple. Undefined if they are flat. */
  readonly nesting: JsonText | undefined;
}

type Application = Result<AppliedSignature, DecodeError>;

const noChords: ReadonlyMap<string, ChordHeader> = new Map();

/**
 * Applies a signature given as JSON text. What follows an element is in its options: `chain`, `link`, `link_error`, and
 * `chord` with `group_id` and `group_index`. A composite passes them on to its final tasks.
 */
export function applySignature(
  text: JsonText,
  input: SuccessorInput,
  {
    groupOptions = [],
    chain = [],
  }: { readonly groupOptions?: readonly Option[]; readonly chain?: readonly JsonText[] } = {},
): Application {
  const decoded = decodeSignature(text);
  return decoded.ok ? applyWithChain(withOptions(decoded.value, groupOptions), chain, input) : decoded;
}

/** Applies a signature that is followed by the steps of `chain`, which lists the last step first. */
export function applyWithChain(signature: Signature, chain: readonly JsonText[], input: SuccessorInput): Application {
  if (signature.subtaskType !== null || signature.options.has('chain'))
    return applyDecodedSignature(appendListOptions(signature, { chain }), input);
  // A plain task carries the steps as they are, which saves joining and splitting their texts.
  const draft = messageDraftOf(signature, input, chain);
  return ok({ drafts: [draft], child: taskTuple(draft.id), chords: noChords });
}

export function applyDecodedSignature(signature: Signature, input: SuccessorInput): Application {
  switch (signature.subtaskType) {
    case 'chain':
      return applyChain(signature, withArgs(signature, input));
    case 'group':
      return applyGroup(signature, withArgs(signature, input));
    case 'chord':
      return applyChord(signature, withArgs(signature, input));
    default: {
      const draft = messageDraftOf(signature, input);
      return ok({ drafts: [draft], child: taskTuple(draft.id), chords: noChords });
    }
  }
}

/** A composite has arguments if the client called it with some. They go to its first tasks. */
function withArgs({ argsText, immutable }: Signature, input: SuccessorInput): SuccessorInput {
  const compositeArgs = elements(argsText) ?? [];
  return compositeArgs.length === 0
    ? input
    : { ...input, args: immutable ? compositeArgs : [...input.args, ...compositeArgs] };
}

/** Only the first step is published. Its messages carry the remaining steps. */
function applyChain(signature: Signature, input: SuccessorInput): Application {
  const steps = stepsOf(signature);
  if (!steps.ok) return steps;
  const [first, ...rest] = steps.value as [Signature, ...Signature[]];
  const chain = [...listOption(signature, 'chain'), ...rest.toReversed().map(encodeSignature)];
  return applyDecodedSignature(appendListOptions(withOptions(first, userOptionsOf(signature)), { chain }), input);
}

/** Each member becomes a message. With a step after it, the group is the header of a chord. */
function applyGroup(signature: Signature, input: SuccessorInput): Application {
  const group = stringOption(signature, 'task_id') ?? input.context.newId();
  const members = membersOf(signature, quote(group));
  if (!members.ok) return members;
  const userOptions = userOptionsOf(signature);
  const called = members.value.map((member) => withOptions(member, userOptions));
  const chain = listOption(signature, 'chain');
  const next = chain.at(-1);
  if (next === undefined) return applyMembers(called, group, input);
  const body = decodeSignature(next);
  if (!body.ok) return body;
  return applyHeader(called, { group, body: appendListOptions(body.value, { chain: chain.slice(0, -1) }) }, input);
}

function applyMembers(members: readonly Signature[], group: string, input: SuccessorInput): Application {
  const drafts: TaskMessageDraft[] = [];
  const children: JsonText[] = [];
  const chords = new Map<string, ChordHeader>();
  for (const member of members) {
    const applied = applyDecodedSignature(member, input);
    if (!applied.ok) return applied;
    drafts.push(...applied.value.drafts);
    children.push(applied.value.child);
    for (const [id, chord] of applied.value.chords) chords.set(id, chord);
  }
  return ok({ drafts, child: groupTuple(group, children), chords });
}

function applyChord(signature: Signature, input: SuccessorInput): Application {
  const parts = chordParts(signature);
  if (!parts.ok) return parts;
  const group = stringOption(signature, 'task_id') ?? input.context.newId();
  const userOptions = userOptionsOf(signature);
  const header = parts.value.header.map((member) => withOptions(member, userOptions));
  return applyHeader(header, { group, body: bodyOf(signature, parts.value.body) }, input);
}

/** Each member of a header becomes messages, the last of which carry the body. */
function applyHeader(
  header: readonly Signature[],
  { group, body }: { readonly group: string; readonly body: Signature },
  input: SuccessorInput,
): Application {
  const members = header.filter((member) => reportedResultCount(member) > 0);
  if (members.length === 0) return applyDecodedSignature(body, { ...input, args: ['[]' as JsonText] });
  const options = new Map(body.options);
  options.set('root_id', quote(input.parent.rootId));
  // Celery sends an explicit null here, unless priorities are inherited.
  if (!options.has('priority')) options.set('priority', nullText);
  if (!options.has('group_id')) options.set('group_id', quote(group));
  const chord = encodeSignature({ ...body, options });
  const positionOptions = (index: number): [string, JsonText][] => [
    ['chord', chord],
    ['group_id', quote(group)],
    ['group_index', quote(index)],
  ];
  const applied = applyMembers(
    members.map((member, index) => asHeaderMember(member, positionOptions(index))),
    group,
    input,
  );
  if (!applied.ok) return applied;
  const reports = members.reduce((sum, member) => sum + reportedResultCount(member), 0);
  const chords = new Map([...applied.value.chords, [group, { reports, nesting: nestingOf(members, group) }]]);
  return ok({ ...applied.value, chords });
}

/** As in Celery, the results are nested if a member ends with a group. */
function nestingOf(members: readonly Signature[], group: string): JsonText | undefined {
  const tuples = members.map(resultTuple).filter((tuple) => tuple !== undefined);
  const isNested = tuples.length === members.length && tuples.some((tuple) => !tuple.endsWith(', null]'));
  return isNested ? groupTuple(group, tuples) : undefined;
}

/** A task's result tuple, as `AsyncResult.as_tuple` gives it. */
export function taskTuple(id: string): JsonText {
  return `[[${quote(id)}, null], null]` as JsonText;
}

export function groupTuple(id: string, children: readonly JsonText[]): JsonText {
  return `[[${quote(id)}, null], [${children.join(', ')}]]` as JsonText;
}

function quote(value: string | number): JsonText {
  return JSON.stringify(value) as JsonText;
}
