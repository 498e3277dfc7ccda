// Parses and evaluates Kubernetes label and field selectors, for the list requests of the data API.
import { fail, ok, type Result } from '#core/base/result.ts';

type Texts = Readonly<Record<string, string>>;

/** One condition of a selector: `key in (values)`, `key notin (values)`, `key` or `!key`. */
export interface Requirement {
  readonly key: string;
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
  readonly values: readonly string[];
}

/** Matches one condition, which ends at a comma outside parentheses. */
const part = /(?:[^,(]|\([^)]*\))+/g;
const setBased = /^\s*([^\s!=(]+)\s+(in|notin)\s*\(([^)]*)\)\s*$/;
const equality = /^\s*([^\s!=(]+)\s*(==|=|!=)\s*([^\s=!(]*)\s*$/;
const existence = /^\s*(!?)\s*([^\s!=(]+)\s*$/;

/** Parses a `labelSelector` or `fieldSelector`. Fails with a message for the user. */
export function parseSelector(text: string): Result<readonly Requirement[], string> {
  const requirements: Requirement[] = [];
  for (const [each] of text.matchAll(part)) {
    const requirement = parsePart(each);
    if (requirement === undefined)
      return fail(`"${each}" is not a valid selector: write key=value, key!=value or key in (a,b)`);
    requirements.push(requirement);
  }
  return ok(requirements);
}

function parsePart(text: string): Requirement | undefined {
  return parseSet(text) ?? parseEquality(text) ?? parseExistence(text);
}

function parseSet(text: string): Requirement | undefined {
  const [, key, word, list = ''] = setBased.exec(text) ?? [];
  const values = list.split(',').map((value) => value.trim());
  return key === undefined ? undefined : { key, operator: word === 'in' ? 'In' : 'NotIn', values };
}

function parseEquality(text: string): Requirement | undefined {
  const [, key, sign, value = ''] = equality.exec(text) ?? [];
  return key === undefined ? undefined : { key, operator: sign === '!=' ? 'NotIn' : 'In', values: [value] };
}

function parseExistence(text: string): Requirement | undefined {
  const [, not, key] = existence.exec(text) ?? [];
  return key === undefined ? undefined : { key, operator: not === '!' ? 'DoesNotExist' : 'Exists', values: [] };
}

/** Whether an object with these labels or fields is selected. */
export function isSelected(texts: Texts, requirements: readonly Requirement[]): boolean {
  return requirements.every(({ key, operator, values }) => {
    const value = texts[key];
    if (operator === 'Exists') return value !== undefined;
    if (operator === 'DoesNotExist') return value === undefined;
    return (value !== undefined && values.includes(value)) === (operator === 'In');
  });
}
