import { describe, expect, test } from 'vitest';
import { buildReleasedNamesPage, missingReleasedNames } from '../../../scripts/generated/released-names-page.ts';

const flags = (...names: string[]) => new Map([['Flags', names]]);
const page = buildReleasedNamesPage(flags('--old', '--kept'), '');

describe('the page of names that stay', () => {
  test('takes up what is new, and keeps what is gone', () => {
    const next = buildReleasedNamesPage(flags('--kept', '--new'), page);
    expect(next).toContain('\n--kept\n--new\n--old\n');
    expect(buildReleasedNamesPage(flags('--kept', '--new'), next)).toBe(next);
  });

  test('tells each name that the product has lost, until its line is deleted', () => {
    expect(missingReleasedNames(flags('--old', '--kept', '--new'), page)).toEqual([]);
    expect(missingReleasedNames(flags('--kept'), page)).toEqual(['--old (Flags)']);
    expect(missingReleasedNames(flags('--kept'), page.replace('\n--old', ''))).toEqual([]);
  });

  test('tells them as well where nothing of their kind is left', () => {
    expect(missingReleasedNames(new Map(), page)).toEqual(['--kept (Flags)', '--old (Flags)']);
  });

  test('tells a field of an element once, and misses it wherever it was told', () => {
    const fields = (...names: string[]) => new Map([['Fields', names]]);
    const all = fields('spec.task', 'spec.chain[]', 'spec.chain[].task', 'spec.chain[].name');
    const told = buildReleasedNamesPage(all, '');
    expect(told).toContain('\nspec.chain[]\nspec.chain[].name\nspec.task\n');
    expect(missingReleasedNames(fields('spec.task', 'spec.chain[]', 'spec.chain[].task'), told)).toHaveLength(1);
  });
});
