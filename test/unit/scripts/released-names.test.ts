import { describe, expect, test } from 'vitest';
import { buildReleasedNamesPage, missingReleasedNames } from '../../../scripts/generated/released-names-page.ts';

const flags = (...names: string[]) => new Map([['Flags', names]]);
const manual = 'Pass --old, --kept or --new. A chain has steps with a task and a name.';
const page = buildReleasedNamesPage(flags('--old', '--kept'), manual, '');

describe('the generated list of public names (such as CRD fields) that releases must keep', () => {
  test('gains new names, and keeps names that were removed from the code', () => {
    const next = buildReleasedNamesPage(flags('--kept', '--new'), manual, page);
    expect(next).toContain('\n--kept\n--new\n--old\n');
    expect(buildReleasedNamesPage(flags('--kept', '--new'), manual, next)).toBe(next);
  });

  test.each([
    ['--new', 'Pass `--new`.', true],
    ['--new', 'Pass `--newest`.', false],
    ['arpeggio.dev/pool', 'Select `arpeggio.dev/pool`.', true],
    ['arpeggio.dev/pool', 'Create a pool.', false],
    ['arpeggio_up{namespace}', 'Alert on `arpeggio_up`.', true],
    ['arpeggio_up{namespace}', 'Create a namespace.', false],
  ])('gains a name only if the manual shows it: %s in "%s" is listed: %s', (name, text, isListed) => {
    expect(buildReleasedNamesPage(flags(name), text, '').includes(name)).toBe(isListed);
  });

  test('reports each name that was removed from the code, until its line is deleted from the list', () => {
    expect(missingReleasedNames(flags('--old', '--kept', '--new'), page)).toEqual([]);
    expect(missingReleasedNames(flags('--kept'), page)).toEqual(['--old (Flags)']);
    expect(missingReleasedNames(flags('--kept'), page.replace('\n--old', ''))).toEqual([]);
  });

  test('reports removed names even if their whole category, such as command-line flags, is gone from the code', () => {
    expect(missingReleasedNames(new Map(), page)).toEqual(['--kept (Flags)', '--old (Flags)']);
  });

  test("lists a step's field once instead of at each nesting depth", () => {
    const fields = (...names: string[]) => new Map([['Fields', names]]);
    const all = fields('spec.task', 'spec.chain[]', 'spec.chain[].task', 'spec.chain[].name');
    const told = buildReleasedNamesPage(all, manual, '');
    expect(told).toContain('\nspec.chain[]\nspec.chain[].name\nspec.task\n');
    expect(missingReleasedNames(fields('spec.task', 'spec.chain[]', 'spec.chain[].task'), told)).toHaveLength(1);
  });
});
