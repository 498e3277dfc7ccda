import { describe, expect, test } from 'vitest';
import { buildReleasedNamesPage, missingReleasedNames } from '../../../scripts/generated/released-names-page.ts';

const flags = (...names: string[]) => new Map([['Flags', names]]);
const page = buildReleasedNamesPage(flags('--old', '--kept'), '');

describe('the page of released names', () => {
  test('gains new names, and keeps those that the product has lost', () => {
    const next = buildReleasedNamesPage(flags('--kept', '--new'), page);
    expect(next).toContain('\n--kept\n--new\n--old\n');
    expect(buildReleasedNamesPage(flags('--kept', '--new'), next)).toBe(next);
  });

  test('reports each name that the product has lost, until its line is deleted', () => {
    expect(missingReleasedNames(flags('--old', '--kept', '--new'), page)).toEqual([]);
    expect(missingReleasedNames(flags('--kept'), page)).toEqual(['--old (Flags)']);
    expect(missingReleasedNames(flags('--kept'), page.replace('\n--old', ''))).toEqual([]);
  });

  test('reports lost names even if no name of their kind is left', () => {
    expect(missingReleasedNames(new Map(), page)).toEqual(['--kept (Flags)', '--old (Flags)']);
  });

  test('lists a field of an element once, and reports its loss wherever it was listed', () => {
    const fields = (...names: string[]) => new Map([['Fields', names]]);
    const all = fields('spec.task', 'spec.chain[]', 'spec.chain[].task', 'spec.chain[].name');
    const told = buildReleasedNamesPage(all, '');
    expect(told).toContain('\nspec.chain[]\nspec.chain[].name\nspec.task\n');
    expect(missingReleasedNames(fields('spec.task', 'spec.chain[]', 'spec.chain[].task'), told)).toHaveLength(1);
  });
});
