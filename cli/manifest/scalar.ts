// Resolves YAML scalars to the values that a cluster would store, and warns about surprises, such as `no` becoming
// false or `010` becoming 8.
import { defined } from '#core/base/defined.ts';
import { isRawNumber, parseJson } from '#core/base/json-text.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { floatKey, integerKey, markOf } from '#core/resources/workflow/marked-numbers.ts';

/** The value of a scalar after kubectl has parsed it and the API server has stored it. */
export interface Scalar {
  readonly value: unknown;
  /** A warning, if the value differs from what was written. */
  readonly change?: string;
  /** For a number that would be changed: the form in which a spec keeps it. */
  readonly mark?: object;
}

const nulls: ReadonlySet<string> = new Set(['', '~', 'null', 'Null', 'NULL']);
const booleanLiterals: ReadonlyMap<string, boolean> = new Map(
  [
    { value: true, texts: ['true', 'True', 'TRUE', 'y', 'Y', 'yes', 'Yes', 'YES', 'on', 'On', 'ON'] },
    { value: false, texts: ['false', 'False', 'FALSE', 'n', 'N', 'no', 'No', 'NO', 'off', 'Off', 'OFF'] },
  ].flatMap(({ value, texts }) => texts.map((text) => [text, value] as const)),
);
const infinite = /^[+-]?\.(inf|Inf|INF)$|^\.(nan|NaN|NAN)$/;
const float = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/;
const integer = /^([-+]?)(0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|0|[1-9][0-9]*)$/;

/**
 * Resolves an unquoted scalar like kubectl's YAML parser (go-yaml v2 under sigs.k8s.io/yaml 1.6) and the API server:
 * YAML 1.1 booleans, octals with a leading zero, 64-bit integers, and doubles for all other numbers. Returns an error
 * for what kubectl would reject.
 */
export function readPlain(text: string): Result<Scalar, string> {
  if (nulls.has(text)) return ok({ value: null });
  const word = booleanLiterals.get(text);
  if (word !== undefined) return ok(readBoolean(text, word));
  if (infinite.test(text)) return fail(`${text} is not a valid JSON number; quote it to pass it as a string`);
  if (!/^[-+.0-9]/.test(text)) return ok({ value: text });
  return ok(readNumber(text) ?? { value: text });
}

function readBoolean(text: string, value: boolean): Scalar {
  if (/^(true|false)$/i.test(text)) return { value };
  return { value, change: `kubectl reads ${text} as ${value}; quote it to pass it as a string` };
}

/** Returns undefined for text that only starts like a number, such as a date, a version or a time of day. */
function readNumber(text: string): Scalar | undefined {
  const plain = text.replaceAll('_', '');
  const whole = integer.exec(plain);
  if (whole !== null) return readInteger(text, whole[1] === '-' ? -1n : 1n, whole[2] ?? '0');
  if (!float.test(plain) || !Number.isFinite(Number(plain))) return undefined;
  return readFloat(text, Number(plain));
}

/** A version such as `3.10`, or a hash such as `1234e56`, whose author probably meant a string. */
const mayBeText = /^([1-9]\d*\.\d*0|\d{2,}[eE]\d+)$/;

/** Another notation of a float, such as `0.00001` for `1e-5`, is the same value. A whole one becomes an integer. */
function readFloat(text: string, number: number): Scalar {
  const value = normalised(number);
  if (!/[.eE]/.test(text)) return withChangeWarning(text, value);
  const mark = markOf(Object.is(number, -0) ? '-0.0' : number.toExponential());
  if (mark === undefined) return mayBeText.test(text) ? withChangeWarning(text, value) : { value };
  const change =
    `the API server would change ${text} to ${textOf(value)}, which is an integer; to pass a float, write ` +
    `{${floatKey}: ${JSON.stringify(Reflect.get(mark, floatKey))}}, and to pass a string, quote it`;
  return { value, change, mark };
}

function readInteger(text: string, sign: bigint, digits: string): Scalar {
  const isOctal = /^0[0-7]+$/.test(digits);
  const value = sign * BigInt(isOctal ? `0o${digits.slice(1)}` : digits);
  const mark = markOf(String(value));
  if (mark !== undefined) {
    const served = Number.isFinite(Number(value)) ? normalised(Number(value)) : text;
    const change =
      `the API server supports only 64-bit integers and would change ${text} to ${textOf(served)}; to pass the ` +
      `integer, write {${integerKey}: "${value}"}, and to pass a string, quote it`;
    return { value: served, change, mark };
  }
  return withChangeWarning(text, parseJson(String(value)));
}

/** The API server keeps the value of a double, but not its notation. */
function normalised(value: number): unknown {
  return Object.is(value, -0) ? 0 : parseJson(String(value));
}

function withChangeWarning(text: string, value: unknown): Scalar {
  const served = textOf(value);
  if (served === text) return { value };
  return {
    value,
    change: `the API server would change ${text} to ${served}; if that matters, quote it to pass it as a string`,
  };
}

function textOf(value: unknown): string {
  return isRawNumber(value) ? value.rawJSON : String(value);
}

const isBase64 = /^(?:[A-Za-z0-9+/]{4}|[\r\n])*(?:[A-Za-z0-9+/]{2}(?:==|[A-Za-z0-9+/]=))?[\r\n]*$/;

/** Resolves a scalar with an explicit tag, such as `!!str`. Custom tags are ignored, as in kubectl. */
export function readTagged(tag: string, text: string): Result<Scalar, string> {
  switch (tag) {
    case '!!binary':
      return isBase64.test(text)
        ? ok({ value: Buffer.from(text, 'base64').toString('utf8') })
        : fail('the value is tagged !!binary, but is not valid base64');
    case '!!int':
    case '!!float':
    case '!!bool':
    case '!!null': {
      const read = readPlain(text);
      return read.ok && isOfTag(tag, text, read.value.value)
        ? ok(withoutWarning(tag, read.value))
        : fail(`${text} cannot be read as ${tag}`);
    }
    default:
      return ok(tag.startsWith('!!') ? { value: text } : { value: text, change: customTagWarning(tag) });
  }
}

/** A tag says that the type is intended, so `!!float 1` is a float. */
function withoutWarning(tag: string, { value, mark }: Scalar): Scalar {
  const isMarked = tag !== '!!float' || (mark !== undefined && floatKey in mark);
  return { value, ...defined({ mark: isMarked ? mark : markOf(Number(textOf(value)).toExponential()) }) };
}

/** The warning for a custom tag. Users most often write one by accident, as in `when: !result.ok`. */
function customTagWarning(tag: string): string {
  return `YAML reads ${tag} as a tag, and kubectl drops it; put the whole value in quotes`;
}

function isOfTag(tag: string, text: string, value: unknown): boolean {
  if (tag === '!!null') return value === null;
  if (tag === '!!bool') return typeof value === 'boolean';
  if (tag === '!!int' && text.includes('.')) return false;
  return typeof value === 'number' || isRawNumber(value);
}

/**
 * Returns a warning if the text has a character that is surely unintended: a replacement character or a byte-order
 * mark.
 */
export function oddCharacterWarning(text: string): string | undefined {
  if (text.includes('\uFFFD'))
    return (
      'the value contains bytes that are not valid UTF-8, which kubectl would replace with �; save the file as ' +
      'UTF-8'
    );
  if (text.includes('\uFEFF')) return 'the value contains an invisible byte-order mark (U+FEFF); retype the value';
  return undefined;
}
