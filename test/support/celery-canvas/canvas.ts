// The canvas type of the differential tests, which run the same canvas in native Celery and in Arpeggio and compare the
// outcomes. Also has the functions that traverse it.

/** A JSON value; the canvases hold no numbers that JavaScript would change. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** A task of `recording.py`. `at` is unique in a canvas and identifies the call. */
export interface CanvasTask extends Handlers {
  /** `told` is an errback, which records which task failed. */
  readonly task: 'succeed' | 'fail' | 'told';
  readonly args?: readonly Json[];
  /** `gives` is the task's return value. Without it, a task returns its `at`. */
  readonly kwargs: { readonly at: string; readonly gives?: { readonly value: Json } };
  readonly immutable?: boolean;
}

interface Handlers {
  readonly link?: readonly CanvasTask[];
  readonly linkError?: readonly CanvasTask[];
}

export interface CanvasChain extends Handlers {
  readonly chain: readonly Canvas[];
}

export interface CanvasGroup extends Handlers {
  readonly group: readonly Canvas[];
}

export interface CanvasChord extends Handlers {
  readonly chord: { readonly header: readonly Canvas[]; readonly body: Canvas };
}

/** An element as written in a Workflow's spec, of the kinds that Celery has as well. */
export type Canvas = CanvasTask | CanvasChain | CanvasGroup | CanvasChord;

/** The direct members of an element in written order; a chord's header comes before its body. */
export function membersOf(canvas: Canvas): readonly Canvas[] {
  if ('chain' in canvas) return canvas.chain;
  if ('group' in canvas) return canvas.group;
  if ('chord' in canvas) return [...canvas.chord.header, canvas.chord.body];
  return [];
}

/** The element and all elements within it, without handlers. */
export function elementsOf(canvas: Canvas): readonly Canvas[] {
  return [canvas, ...membersOf(canvas).flatMap(elementsOf)];
}

/** Every task, handlers included. */
export function tasksOf(canvas: Canvas): readonly CanvasTask[] {
  return elementsOf(canvas).flatMap((each) => [
    ...('task' in each ? [each] : []),
    ...(each.link ?? []),
    ...(each.linkError ?? []),
  ]);
}

/**
 * Copies a canvas, or any spec, with each `at` prefixed by `run`, so that its tasks record their calls under that run.
 */
export function withRunName<Spec extends object>(spec: Spec, run: string): Spec {
  return JSON.parse(JSON.stringify(spec), (key: string, value: Json) =>
    key === 'at' ? `${run}/${value as string}` : value,
  ) as Spec;
}
