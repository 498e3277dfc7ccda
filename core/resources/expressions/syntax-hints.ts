// Hints for the error message of a condition that is not valid CEL because it uses the syntax of Python, JavaScript,
// SQL or a template language.

/** Each pattern of another language, with what to write in CEL instead. */
const hints: readonly (readonly [sign: RegExp, advice: string])[] = [
  [/\$?\{\{|\$\{/, 'write the expression without braces: result.accuracy > 0.9'],
  [/===/, 'write == instead of "==="'],
  [/!==/, 'write != instead of "!=="'],
  [/<>/, 'write != instead of "<>"'],
  [/\band\b/i, 'write && instead of "and"'],
  [/\bor\b/i, 'write || instead of "or"'],
  [/\bnot\s+in\b/i, 'write !(a in b) instead of "a not in b"'],
  [/\bis\s+not\b/i, 'write != instead of "is not"'],
  [/\bnot\b/i, 'write ! instead of "not"'],
  [/\bis\b/i, 'write == instead of "is"'],
  [/\bif\b/, 'CEL has no "if"; write only the condition, or a ? b : c to choose between values'],
  [/\*\*/, 'CEL has no ** operator; compute the power in a task'],
  [/(?<![=!<>])=(?!=)/, 'write == to compare'],
  [/;/, 'write a single expression, without a semicolon'],
];

const celConstants: ReadonlyMap<string, string> = new Map([
  ['none', 'null'],
  ['nil', 'null'],
  ['undefined', 'null'],
  ['null', 'null'],
  ['true', 'true'],
  ['false', 'false'],
]);

const quoted = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g;

/** Advice for text that is not valid CEL; undefined when it contains no known syntax of another language. */
export function syntaxHintFor(text: string): string | undefined {
  const code = text.replaceAll(quoted, '""');
  return hints.find(([pattern]) => pattern.test(code))?.[1];
}

/** The CEL name for a constant of another language: `null` for `None`. */
export function celNameOf(name: string): string | undefined {
  return celConstants.get(name.toLowerCase());
}
