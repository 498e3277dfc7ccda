// Lazy, zero-copy access to the values inside JSON text. Used to read canvases from Celery clients, which can be tens
// of megabytes, without parsing the arguments of their tasks.
import { isParseable } from './count-json-values.ts';
import { endOfString, endOfValue, skipSpace, unquote } from './json-span.ts';
import type { JsonText } from './json-text.ts';
import { parseKeepingNumbers } from './python-json.ts';

/**
 * Arrays and objects of at least this length have their end position indexed. Shorter ones are rescanned when skipped.
 */
const minIndexedLength = 512;
/** Maximum nesting depth. Python's encoder fails long before it. */
const maxDepth = 20_000;

const noEnds: ReadonlyMap<number, number> = new Map();

interface Source {
  readonly text: string;
  /** The end position of each long array or object, by its start position. */
  readonly ends: ReadonlyMap<number, number>;
}

/**
 * A view of one value inside valid JSON text, which may contain Python's `NaN`. It is split one level at a time,
 * without copying. A value therefore keeps its original text, unread values use no memory, and deep nesting costs no
 * extra time.
 */
export class JsonPart {
  readonly #source: Source;
  readonly #start: number;
  readonly #end: number;

  private constructor(source: Source, start: number, end: number) {
    this.#source = source;
    this.#start = start;
    this.#end = end;
  }

  /** Throws RangeError for a text that is nested too deeply. */
  static of(json: string): JsonPart {
    const text = json.trim();
    return new JsonPart(
      { text, ends: text.length < minIndexedLength ? noEnds : indexLongValues(text) },
      0,
      text.length,
    );
  }

  get text(): JsonText {
    return this.#source.text.slice(this.#start, this.#end) as JsonText;
  }

  get isNull(): boolean {
    return this.#first === 'n';
  }

  /** Undefined for anything but a string. */
  get string(): string | undefined {
    return this.#first === '"' ? unquote(this.text) : undefined;
  }

  get #first(): string | undefined {
    return this.#source.text[this.#start];
  }

  /** Undefined for anything but a list. */
  items(): JsonPart[] | undefined {
    return this.#first === '[' ? this.#inner() : undefined;
  }

  /** Undefined for anything but an object. */
  fields(): Map<string, JsonPart> | undefined {
    if (this.#first !== '{') return undefined;
    const fields = new Map<string, JsonPart>();
    if (this.#end - this.#start === 2) return fields;
    let key: string | undefined;
    for (const part of this.#inner()) {
      if (key !== undefined) fields.set(key, part);
      key = key === undefined ? (part.string ?? '') : undefined;
    }
    return fields;
  }

  /** The items of an array, or the alternating keys and values of an object. */
  #inner(): JsonPart[] {
    const { text, ends } = this.#source;
    const parts: JsonPart[] = [];
    for (let at = skipSpace(text, this.#start + 1); at < this.#end - 1;) {
      const end = ends.get(at) ?? endOfValue(text, at);
      if (end === -1) throw new SyntaxError(`no JSON value begins at character ${at}`);
      parts.push(new JsonPart(this.#source, at, end));
      at = skipSpace(text, skipSpace(text, end) + 1);
    }
    return parts;
  }
}

/**
 * Parses JSON as Python writes it. Numbers keep their original text. Throws SyntaxError for invalid input, and
 * RangeError if it has too many values to parse safely.
 */
export function parseLosslessJson(text: string): unknown {
  if (!isParseable(text)) throw new RangeError('the JSON has too many values to parse');
  return parseKeepingNumbers(text);
}

function indexLongValues(text: string): ReadonlyMap<number, number> {
  const ends = new Map<number, number>();
  const open: number[] = [];
  for (let at = 0; at < text.length; at += 1) {
    const char = text[at];
    if (char === '"') at = Math.max(at, endOfString(text, at) - 1);
    else if (char === '[' || char === '{') open.push(at);
    else if (char === ']' || char === '}') {
      const start = open.pop() ?? at;
      if (at - start >= minIndexedLength) ends.set(start, at + 1);
    }
    if (open.length > maxDepth) throw new RangeError(`the JSON is nested more than ${maxDepth} levels deep`);
  }
  return ends;
}
