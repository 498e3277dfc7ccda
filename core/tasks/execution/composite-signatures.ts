// Splits Celery's composite signatures (chain, group, chord) into their parts, and passes options such as `link`,
// `link_error` and the position in a chord down to those parts as Celery does. Used by `apply-signature.ts`.
import { arrayOf, elements, entries, objectOf } from '#core/base/json-span.ts';
import { nullText, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { ok, type Result } from '#core/base/result.ts';
import { malformed, type DecodeError } from '#core/celery/decode-error.ts';
import {
  decodeSignature,
  decodeSignatures,
  encodeSignature,
  listOption,
  type Signature,
} from '#core/celery/signature.ts';

type Parts = Result<readonly Signature[], DecodeError>;
export type Option = readonly [name: string, text: JsonText];

/** The members of a group, or the steps of a chain. */
function partsOf({ task, kwargsText }: Signature): Parts {
  return partsIn(entries(kwargsText)?.get('tasks'), `${task} has no kwargs.tasks`);
}

/** The header and the body of a chord. */
export function chordParts({
  kwargsText,
}: Signature): Result<{ header: readonly Signature[]; body: Signature }, DecodeError> {
  const fields = entries(kwargsText);
  const body = decodeSignature(fields?.get('body') ?? nullText);
  if (!body.ok) return body;
  const header = partsIn(headerTasks(fields?.get('header')), 'celery.chord has no kwargs.header');
  return header.ok ? ok({ header: header.value, body: body.value }) : header;
}

/** A header is a group's signature or a bare list. */
function headerTasks(header: JsonText = nullText): JsonText | undefined {
  return header.startsWith('[') ? header : entries(entries(header)?.get('kwargs') ?? '')?.get('tasks');
}

function partsIn(list: JsonText | undefined, errorMessage: string): Parts {
  const texts = elements(list ?? '');
  return texts === undefined ? malformed('MalformedSignature', errorMessage) : decodeSignatures(texts);
}

/**
 * How many results a member of a chord's header reports, as the sender of the header counts them: one for each of its
 * final tasks. Malformed parts count as none.
 */
export function reportedResultCount(signature: Signature): number {
  switch (signature.subtaskType) {
    case 'chain':
      return partsOrNone(signature).reduceRight((found, step) => (found > 0 ? found : reportedResultCount(step)), 0);
    case 'group':
      return partsOrNone(signature).reduce((sum, member) => sum + reportedResultCount(member), 0);
    case 'chord': {
      const parts = chordParts(signature);
      return parts.ok ? reportedResultCount(parts.value.body) : 0;
    }
    default:
      return 1;
  }
}

function partsOrNone(signature: Signature): readonly Signature[] {
  const parts = partsOf(signature);
  return parts.ok ? parts.value : [];
}

export function withOptions(signature: Signature, options: Iterable<Option>): Signature {
  let changed: Map<string, JsonText> | undefined;
  for (const [name, text] of options) (changed ??= new Map(signature.options)).set(name, text);
  return changed === undefined ? signature : { ...signature, options: changed };
}

/** Appends to options that are lists. `chain` is in reverse order, so later steps are put in front. */
export function appendListOptions(
  signature: Signature,
  lists: Readonly<Record<string, readonly JsonText[]>>,
): Signature {
  const changed: Option[] = [];
  for (const [name, more] of Object.entries(lists)) {
    if (more.length === 0) continue;
    const existing = listOption(signature, name);
    const added = more.filter((each) => name === 'chain' || !existing.includes(each));
    changed.push([name, arrayOf(name === 'chain' ? [...added, ...existing] : [...existing, ...added])]);
  }
  return withOptions(signature, changed);
}

/** Options that describe an element's position in a canvas. All others, such as `queue`, are the user's. */
const structuralOptions: ReadonlySet<string> = new Set(
  'task_id root_id parent_id reply_to group_id group_index chord chain link link_error'.split(' '),
);

/** The options that the user set on a composite, which apply to its parts. */
export function userOptionsOf({ options }: Signature): readonly Option[] {
  return [...options].filter(([name]) => !structuralOptions.has(name));
}

const positionOptionNames = ['chord', 'group_id', 'group_index'];

/**
 * The options that give a composite's position in a group, to pass on to its final part. If the client has already
 * written a position into that part, it wins: the position on a group itself is not always right.
 */
function positionOptionsOf({ options }: Signature, end: Signature): readonly Option[] {
  const hasPosition = (end.options.get('chord') ?? nullText) !== nullText;
  return positionOptionNames.flatMap((name): Option[] => {
    const text = options.get(name);
    return text === undefined || hasPosition || (name === 'group_id' && !options.has('chord') && end.options.has(name))
      ? []
      : [[name, text]];
  });
}

/** Puts an element into the header of a chord, discarding any position that a client wrote into its final parts. */
export function asHeaderMember(member: Signature, position: readonly Option[]): Signature {
  return withOptions(withoutPosition(member), position);
}

function withoutPosition(signature: Signature): Signature {
  const options = new Map([...signature.options].filter(([name]) => !positionOptionNames.includes(name)));
  const fields = new Map(entries(signature.kwargsText));
  const tasks = elements(fields.get('tasks') ?? '') ?? [];
  switch (signature.subtaskType) {
    case 'chord':
      fields.set('body', clearPosition(fields.get('body') ?? nullText));
      break;
    case 'group':
      fields.set('tasks', arrayOf(tasks.map(clearPosition)));
      break;
    case 'chain':
      fields.set('tasks', arrayOf([...tasks.slice(0, -1), ...tasks.slice(-1).map(clearPosition)]));
      break;
    default:
      return { ...signature, options };
  }
  return { ...signature, options, kwargsText: objectOf(fields) };
}

function clearPosition(text: JsonText): JsonText {
  const decoded = decodeSignature(text);
  return decoded.ok ? encodeSignature(withoutPosition(decoded.value)) : text;
}

/**
 * The result tuple that a client holds for an element: the ids of its final tasks, and how they are nested. Undefined
 * if a task has no id yet.
 */
export function resultTuple(signature: Signature): JsonText | undefined {
  const id = signature.options.get('task_id') ?? nullText;
  switch (signature.subtaskType) {
    case 'chord': {
      const parts = chordParts(signature);
      return parts.ok ? resultTuple(parts.value.body) : undefined;
    }
    case 'chain':
      return partsOrNone(signature).slice(-1).map(resultTuple)[0];
    case 'group': {
      const members = partsOrNone(signature).flatMap((member) => resultTuple(member) ?? []);
      const hasAllIds = id !== nullText && members.length === partsOrNone(signature).length;
      return hasAllIds ? (`[[${id}, null], ${arrayOf(members)}]` as JsonText) : undefined;
    }
    default:
      return id === nullText ? undefined : (`[[${id}, null], null]` as JsonText);
  }
}

/** The steps of a chain. What follows the chain follows the last step, and its errbacks are those of each step. */
export function stepsOf(chain: Signature): Parts {
  const parts = partsOf(chain);
  if (!parts.ok) return parts;
  const steps = parts.value.map((step) => appendListOptions(step, { link_error: listOption(chain, 'link_error') }));
  const last = steps.pop();
  if (last === undefined) return malformed('MalformedSignature', 'celery.chain has no tasks');
  const id = last.options.has('task_id') ? undefined : chain.options.get('task_id');
  const options = [...positionOptionsOf(chain, last), ...(id === undefined ? [] : [['task_id', id] as const])];
  return ok([...steps, appendListOptions(withOptions(last, options), { link: listOption(chain, 'link') })]);
}

/**
 * The members of a group. A chord that waits for the group waits for each of them: their results are placed among those
 * of the header, in order. As in Celery, a callback of a group is called after its first member, without a result, and
 * an errback after each member that fails.
 */
export function membersOf(group: Signature, id: JsonText): Parts {
  const parts = partsOf(group);
  if (!parts.ok) return parts;
  const parentIndex = Number(group.options.get('group_index') ?? Number.NaN);
  const errbacks = { link_error: listOption(group, 'link_error') };
  const members = parts.value.map((member, index) => {
    const groupIndex = Number.isFinite(parentIndex) ? parentIndex + index / parts.value.length : index;
    const options = [...positionOptionsOf(group, member), ['group_index', stringifyJson(groupIndex)] as const];
    const inGroup = withOptions({ ...member, options: new Map([['group_id', id], ...member.options]) }, options);
    return appendListOptions(
      inGroup,
      index === 0 ? { link: listOption(group, 'link').map(immutable), ...errbacks } : errbacks,
    );
  });
  return ok(members);
}

function immutable(callback: JsonText): JsonText {
  const decoded = decodeSignature(callback);
  return decoded.ok ? encodeSignature({ ...decoded.value, immutable: true }) : callback;
}

/** The body of a chord. What follows the chord follows its body. */
export function bodyOf(chord: Signature, body: Signature): Signature {
  // A countdown or eta on a chord applies to its header, not to its body.
  const userOptions = userOptionsOf(chord).filter(([name]) => name !== 'countdown' && name !== 'eta');
  const lists = ['link', 'link_error', 'chain'].map((name) => [name, listOption(chord, name)] as const);
  return appendListOptions(
    withOptions(body, [...positionOptionsOf(chord, body), ...userOptions]),
    Object.fromEntries(lists),
  );
}
