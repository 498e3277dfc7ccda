import { expect, test } from 'vitest';
import { truncateText } from '#core/base/truncate.ts';

test.each([
  { text: 'abcdef', most: 4, want: 'abcd' },
  { text: 'abcd', most: 4, want: 'abcd' },
  { text: 'ab🎶', most: 4, want: 'ab🎶' },
  { text: 'abc🎶', most: 4, want: 'abc' },
  { text: '🎶🎶🎶', most: 4, want: '🎶🎶' },
  { text: '', most: 4, want: '' },
])('truncating text never splits an emoji: $text cut to $most characters is $want', ({ text, most, want }) => {
  expect(truncateText(text, most)).toBe(want);
});
