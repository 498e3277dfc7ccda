// A one-line text notation for test canvases, with a printer and a parser. Tests use it to write examples and to report
// failures.
import type { Canvas, CanvasTask } from './canvas.ts';

/**
 * Formats a canvas as one line: `chain(t0, group(t1✗, t2), t3!>t4~t5)`. ✗ marks a task that fails, and ! one that is
 * immutable. > precedes a callback, and ~ an errback. Arguments and return values are omitted.
 */
export function formatCanvas(canvas: Canvas): string {
  const handlers = [
    ...(canvas.link ?? []).map((each) => `>${formatCanvas(each)}`),
    ...(canvas.linkError ?? []).map((each) => `~${formatCanvas(each)}`),
  ].join('');
  const list = (each: readonly Canvas[]): string => each.map(formatCanvas).join(', ');
  if ('chain' in canvas) return `chain(${list(canvas.chain)})${handlers}`;
  if ('group' in canvas) return `group(${list(canvas.group)})${handlers}`;
  if ('chord' in canvas) return `chord([${list(canvas.chord.header)}], ${formatCanvas(canvas.chord.body)})${handlers}`;
  const { task, kwargs, immutable } = canvas;
  return `${kwargs.at}${task === 'fail' ? '✗' : ''}${immutable === true ? '!' : ''}${handlers}`;
}

/** Inverse of `formatCanvas`. Throws an Error that says where parsing stopped. */
export function parseCanvas(text: string): Canvas {
  const parser: ParserState = { text: text.replaceAll(/[\s,]/g, ' '), at: 0 };
  const canvas = readElement(parser);
  if (parser.at < parser.text.length) throw syntaxError(parser);
  return canvas;
}

interface ParserState {
  readonly text: string;
  at: number;
}

function readElement(parser: ParserState): Canvas {
  return { ...readBare(parser), ...readHandlers(parser) };
}

function readBare(parser: ParserState): Canvas {
  if (take(parser, /chain\(/y) !== undefined) return { chain: readList(parser, ')') };
  if (take(parser, /group\(/y) !== undefined) return { group: readList(parser, ')') };
  if (take(parser, /chord\(\[/y) === undefined) return readTask(parser, false);
  const header = readList(parser, ']');
  const [body, ...others] = readList(parser, ')');
  if (body === undefined || others.length > 0) throw syntaxError(parser);
  return { chord: { header, body } };
}

function readList(parser: ParserState, end: string): readonly Canvas[] {
  const members: Canvas[] = [];
  while (take(parser, end === ')' ? /\)/y : /\]/y) === undefined) members.push(readElement(parser));
  return members;
}

function readTask(parser: ParserState, isErrback: boolean): CanvasTask {
  const found = take(parser, /(t\d+)(✗?)(!?)/y);
  if (found === undefined) throw syntaxError(parser);
  const [, at = '', fails, immutable] = found;
  const task = isErrback ? 'told' : fails === '✗' ? 'fail' : 'succeed';
  return { task, kwargs: { at }, ...(immutable === '!' ? { immutable: true } : {}) };
}

function readHandlers(parser: ParserState): Pick<CanvasTask, 'link' | 'linkError'> {
  const link: CanvasTask[] = [];
  const linkError: CanvasTask[] = [];
  for (let sign = take(parser, /[>~]/y); sign !== undefined; sign = take(parser, /[>~]/y)) {
    const isErrback = sign[0] === '~';
    (isErrback ? linkError : link).push(readTask(parser, isErrback));
  }
  return { ...(link.length === 0 ? {} : { link }), ...(linkError.length === 0 ? {} : { linkError }) };
}

/** Skips blanks and consumes the text that matches the pattern; undefined if there is no match. */
function take(parser: ParserState, pattern: RegExp): RegExpExecArray | undefined {
  while (parser.text[parser.at] === ' ') parser.at += 1;
  pattern.lastIndex = parser.at;
  const found = pattern.exec(parser.text);
  if (found === null) return undefined;
  parser.at = pattern.lastIndex;
  return found;
}

function syntaxError({ text, at }: ParserState): Error {
  return new Error(`no canvas: ${text.slice(0, at)} ⟨here⟩ ${text.slice(at)}`);
}
