import { expect, test } from 'vitest';
import { deadLettersCommand } from '../../../dashboard/page/text/dead-letters-command.ts';

const known = [
  ['a', 'mail', 'send it', 'Failed'],
  ['b', 'mail', 'send it', 'Failed'],
  ['c', 'bulk', 'send it', 'Failed'],
  ['d', 'bulk', 'bill', 'Poison'],
].map(([name = '', queue = '', task = '', reason = '']) => ({
  metadata: { name, namespace: 'ml' },
  queue,
  task,
  reason,
}));

test.each([
  ['abcd', '--all'],
  ['abc', "--task='send it' --reason=Failed"],
  ['cd', '--queue=bulk'],
  ['ac', 'a c'],
  ['ad', 'a d'],
])(
  'the `kubectl arpeggio dead` command that the dashboard suggests matches exactly the selected dead letters: %s',
  (names, words) => {
    const chosen = known.filter(({ metadata }) => names.includes(metadata.name));
    expect(deadLettersCommand('drop', chosen, known)).toBe(`kubectl arpeggio dead drop -n ml ${words}`);
  },
);

test('the suggested `kubectl arpeggio dead` command lists dead letters by name if the dashboard has not loaded all of them', () => {
  expect(deadLettersCommand('send', known, undefined)).toBe('kubectl arpeggio dead send -n ml a b c d');
});
