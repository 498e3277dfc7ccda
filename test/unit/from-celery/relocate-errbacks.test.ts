import { describe, expect, test } from 'vitest';
import type { Element } from '#core/runs/canvas/element.ts';
import { decodeSentCanvas, encodeSentCanvas } from '#core/runs/canvas/sent-canvas-codec.ts';
import { translateCanvas } from '#core/runs/from-celery/translate-canvas.ts';

/** A task has its name as its id, except for the errbacks `e` and `f`. */
const sig = (task: string, ...errbacks: readonly object[]) => ({
  task,
  options: { link_error: errbacks, ...(/^[ef]$/.test(task) ? {} : { task_id: task }) },
});
const composite = (kind: string, kwargs: object, errbacks: readonly object[]) => ({
  task: `celery.${kind}`,
  kwargs,
  options: { link_error: errbacks },
});
const chain = (tasks: readonly object[], ...errbacks: readonly object[]) => composite('chain', { tasks }, errbacks);
const group = (tasks: readonly object[], ...errbacks: readonly object[]) => composite('group', { tasks }, errbacks);
const chord = (header: readonly object[], body: object, ...errbacks: readonly object[]) =>
  composite('chord', { header, body }, errbacks);
const a = sig('a');
const b = sig('b');
const c = sig('c');
const e = sig('e');
const f = sig('f');

function rootOf(canvas: object, asCelery: boolean): Element {
  const read = translateCanvas(JSON.stringify(canvas), { asCelery });
  if (!read.ok) throw new Error(read.error);
  return read.value.root;
}

/** `(a | b)` is a chain, `[a, b]` a group, `{[a] b}` a chord, `a~e` an errback, and `e@b` one that is told about `b`. */
function drawn(element: Element): string {
  return kindDrawn(element) + element.linkError.map((errback) => `~${drawn(errback)}`).join('');
}

function kindDrawn(element: Element): string {
  switch (element.kind) {
    case 'Task':
      return element.sent?.inPlaceOf === undefined ? element.task : `${element.task}@${element.sent.inPlaceOf.id}`;
    case 'Chain':
      return `(${element.members.map(drawn).join(' | ')})`;
    case 'Group':
      return `[${element.members.map(drawn).join(', ')}]`;
    case 'Chord':
      return `{[${element.header.map(drawn).join(', ')}] ${drawn(element.body)}}`;
    case 'Map':
      return `map ${drawn(element.each)}`;
    default:
      return element.kind;
  }
}

describe.each([
  {
    why: 'on the body of a chord',
    canvas: chord([a], sig('b', e)),
    once: '{[a] b}~e',
    asCelery: '([a]~e@b | b~e)',
  },
  {
    why: 'on each member of a body that is a group',
    canvas: chord([a], group([sig('b', f, e), sig('c', e)])),
    once: '([a]~f~e | [b~f~e, c~e])',
    asCelery: '([a]~f@b~e@b~e@c | [b~f~e, c~e])',
  },
  {
    why: 'on a chord and on the chord in its header',
    canvas: chord([a, chord([b], sig('c', e))], sig('d', e)),
    once: '{[a, {[b] c}] d}~e',
    asCelery: '([a, ([b] | c~e)]~e@d | d~e)',
  },
  {
    why: 'on nested chords within a chain',
    canvas: chain([chord([a, chord([b], sig('c', e))], sig('d', e))]),
    once: '([a, {[b] c}]~e | d~e)',
    asCelery: '([a, ([b] | c~e)]~e@d | d~e)',
  },
  {
    why: 'on a chain and on its first step',
    canvas: chain([sig('a', e), b], e),
    once: '(a | b)~e',
    asCelery: '(a~e | b~e)',
  },
  {
    why: 'on a chain with two headers in a row',
    canvas: chain([group([a]), group([b]), c], e),
    once: '([a] | [b] | c)~e',
    asCelery: '([a]~e@c | [b]~e@c | c~e)',
  },
  {
    why: 'on a chord, and on a task of its header',
    canvas: chord([sig('a', e)], b, e),
    once: '{[a~e] b}~e',
    asCelery: '([a~e]~e@b | b~e)',
  },
  {
    why: 'on a chord whose body is a chord',
    canvas: chord([a], chord([b], c), e),
    once: '{[a] {[b] c}}~e',
    asCelery: '([a]~e@c | ([b]~e@c | c~e))',
  },
  {
    why: 'on a chain within a body that is a group, and on its first step alone',
    canvas: chord([a], group([chain([sig('b', f), c], e)])),
    once: '([a]~e | [(b~f | c)~e])',
    asCelery: '([a]~e@c | [(b~f~e | c~e)])',
  },
  {
    why: 'that is a chain with an errback',
    canvas: chord([a], sig('b', chain([e, e], f))),
    once: '{[a] b}~(e | e)~f',
    asCelery: '([a]~(e@b~f | e~f) | b~(e~f | e~f))',
  },
  { why: 'that is a group of equal tasks', canvas: sig('a', group([e, e])), once: 'a~e~e', asCelery: 'a~e~e' },
])('when a Celery canvas is translated, an errback $why', ({ canvas, once, asCelery }) => {
  test("is attached to the Workflow's steps so that one failure calls it only once", () =>
    expect(drawn(rootOf(canvas, false))).toBe(once));

  test("is called as many times as Celery would call it, if the canvas was sent with Arpeggio's Python package", () => {
    const stored = decodeSentCanvas(encodeSentCanvas({ root: rootOf(canvas, true), finally: [], sent: { id: 'x' } }));
    expect(stored.ok ? drawn(stored.value.root) : stored.error).toBe(asCelery);
  });
});

test('when a chord is translated to a Workflow, its header gets all errbacks of its body, even if they exceed the limit per step', () => {
  const body = group(Array.from({ length: 65 }, (_, at) => sig(`t${at}`, e)));
  const told = Array.from({ length: 65 }, (_, at) => `e@t${at}`).join(', ');
  expect(drawn(rootOf(chord([a], body), true))).toContain(`([a]~[${told}] | `);
});

test('a canvas is rejected if copying its nested errbacks to its tasks would exceed the size limit', () => {
  const steps = Array.from({ length: 10 }, () => ({ task: 't', args: ['x'.repeat(1_000)] }));
  const canvas = Array.from({ length: 12 }).reduce<object>((inner) => chain(steps, inner), e);
  expect(() => rootOf(canvas, true)).toThrow(
    'canvas exceeds 100000000 characters when its errbacks are copied to its tasks',
  );
});
