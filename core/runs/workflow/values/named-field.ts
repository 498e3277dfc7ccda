// Resolves `{$result: name.key}`: extracts a field from the result of an earlier step by slicing its JSON text, so that
// numbers stay exactly as written.
import { topLevelSpan, type Span } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { stepAt, type NamedValue, type Plan } from '#core/runs/canvas/plan.ts';
import { isInlineValue } from '#core/celery/values/inline-value.ts';
import { fieldReference } from '#core/celery/values/large-value.ts';
import { currentMembersAt } from '#core/runs/workflow/state/passes.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { slotOf } from '../state/layout.ts';
import type { TextOrUnfetched } from '../state/unfetched-texts.ts';
import type { RunState } from '../state/run-state.ts';
import { slotStateAt } from '../state/slots.ts';
import { NoSuchField } from '../state/value-errors.ts';
import { describeJsonType } from './describe-json-type.ts';
import { collectedListOf } from './collected-list.ts';
import { hasToleratedFailure } from './completeness.ts';

/** A `$result` reference with a field, which the step `by` contains. Its member is that of the named step. */
interface FieldRequest {
  readonly plan: Plan;
  readonly state: RunState;
  readonly named: NamedValue;
  readonly by: StepMember;
}

/**
 * Returns the field. If the step has no result of its own, its value is null and so is every field. For a large value
 * it returns a reference, which the worker resolves. Throws `NoSuchField`.
 */
export function resolveField(request: FieldRequest, findValue: () => TextOrUnfetched): TextOrUnfetched {
  const { plan, state, named, by } = request;
  const at = { step: named.step, member: by.member };
  if (collectedListOf(plan, state, at) !== undefined) throw noSuchField(request, 0, 'a list');
  const value = findValue();
  if (typeof value !== 'string' || (value === nullText && lacksOwnResult(plan, state, at))) return value;
  return fieldReference(value, named.field ?? []) ?? (value.slice(...cachedSpan(request, value)) as JsonText);
}

/** Whether an element was passed over or was allowed to fail, or ends with such an element. */
function lacksOwnResult(plan: Plan, state: RunState, at: StepMember): boolean {
  const step = stepAt(plan, at.step);
  const own = slotStateAt(state.slots, slotOf(plan, state.maps, at.step, at.member));
  if (own === 'PassedOver' || own === 'Continued' || hasToleratedFailure(plan, state, step, at.member)) return true;
  const members = currentMembersAt(plan, state, at);
  return members.count > 0 && lacksOwnResult(plan, state, members.at(members.count - 1));
}

/** Memoizes where a field is in a result. Like the positions of items, these are valid until the run is reloaded. */
const spans = new WeakMap<RunState['items'], Map<NamedValue, { readonly slot: number; readonly span: Span }>>();

/** Each member of a wide map may need the same field of a long text, which is searched only once. */
function cachedSpan(request: FieldRequest, value: JsonText): Span {
  const { plan, state, named, by } = request;
  const slot = slotOf(plan, state.maps, named.step, by.member);
  const ofRun = spans.get(state.items);
  const known = ofRun?.get(named);
  if (known?.slot === slot) return known.span;
  const found = { slot, span: spanOf(request, value) };
  spans.set(state.items, ofRun?.set(named, found) ?? new Map([[named, found]]));
  return found.span;
}

function spanOf(request: FieldRequest, value: JsonText): Span {
  let start = 0;
  let end = value.length;
  for (const [depth, key] of (request.named.field ?? []).entries()) {
    const text = value.slice(start, end) as JsonText;
    const span = fieldSpan(text, key);
    if (span === undefined) throw noSuchField(request, depth, kindOf(text));
    [start, end] = [start + span[0], start + span[1]];
  }
  return [start, end];
}

/** The fields of a type that is registered with kombu are those of the object that its encoder has returned. */
function fieldSpan(text: JsonText, key: string): Span | undefined {
  const own = isInlineValue(text) ? undefined : topLevelSpan(text, key);
  const encoded = own === undefined ? encodedSpan(text) : undefined;
  if (encoded === undefined) return own;
  const inner = fieldSpan(text.slice(...encoded) as JsonText, key);
  return inner && [encoded[0] + inner[0], encoded[0] + inner[1]];
}

function encodedSpan(text: JsonText): Span | undefined {
  return topLevelSpan(text, '__type__') && topLevelSpan(text, '__value__');
}

function kindOf(text: JsonText): string {
  if (isInlineValue(text))
    return 'an array, a tensor, a frame or a registered type that holds one, or a dict with numbers as keys';
  const encoded = encodedSpan(text);
  const kind = describeJsonType(text.slice(...(encoded ?? [])) as JsonText);
  return encoded === undefined || kind === 'an object' ? kind : `a registered type that is encoded as ${kind}`;
}

/**
 * `kind` is the type of what the first `depth` keys led to. The keys that it does have are the user's data, and are not
 * named.
 */
function noSuchField(
  { plan, named: { step, field = [] }, by }: FieldRequest,
  depth: number,
  kind: string,
): NoSuchField {
  const { name = '' } = stepAt(plan, step);
  const container = depth === 0 ? `the result of ${name}` : [name, ...field.slice(0, depth)].join('.');
  const found =
    kind === 'an object' ? `has no field ${field[depth] ?? ''}` : `is ${kind}, and only an object has fields`;
  const written = `{$result: ${[name, ...field].join('.')}}`;
  return new NoSuchField(`${stepAt(plan, by.step).path}: ${written} cannot be resolved: ${container} ${found}`);
}
