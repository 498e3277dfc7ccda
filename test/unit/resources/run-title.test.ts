import { expect, test } from 'vitest';
import { headingOf, shortRunName } from '#core/resources/workflow/run-title.ts';

const ofUuid = 'canvas-0123abcd-0000-4000-8000-000000000000';
const ofText = `canvas-0123abcd${'0'.repeat(32)}`;

test.each([
  [ofUuid, 'canvas-0123abcd'],
  [ofText, 'canvas-0123abcd'],
  [`${ofUuid}-2`, 'canvas-0123abcd-2'],
  [`${ofText}-1000`, 'canvas-0123abcd-1000'],
])('the generated name %s is shown as the shape of its run, with %s', (name, short) => {
  expect(headingOf(name, { shape: 'fetch → store' })).toBe('fetch → store');
  expect(shortRunName(name)).toBe(short);
});

test('a name that somebody chose is shown whole', () => {
  expect(headingOf('canvas-by-hand-2', { shape: 'fetch' })).toBeUndefined();
  expect(shortRunName('canvas-by-hand-2')).toBe('canvas-by-hand-2');
});
