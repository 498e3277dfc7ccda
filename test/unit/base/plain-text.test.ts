import { describe, expect, test } from 'vitest';
import { plainLine, plainText, readableJson } from '#core/base/plain-text.ts';

describe('untrusted text that is prepared for display', () => {
  test.each([
    { why: 'keeps its lines and the characters of any language', text: 'é 漢字 😀\n\tat x', want: 'é 漢字 😀\n\tat x' },
    { why: 'has no colours', text: '\x1b[31;1mred\x1b[0m', want: 'red' },
    { why: 'cannot move the cursor', text: 'ok\x1b[2K\x1b[1A\x1b[1;1Hgone', want: 'okgone' },
    { why: 'has no links', text: '\x1b]8;;http://evil\x07here\x1b]8;;\x1b\\', want: 'here' },
    { why: 'cannot set the window title, even with an unterminated sequence', text: 'a\x1b]0;title', want: 'a' },
    { why: 'has no eight-bit control codes', text: '\x9b31mred \x9d0;title\x9cx', want: 'red x' },
    { why: 'has no device control strings', text: '\x1bP1$r\x1b\\x\x1bc', want: 'x' },
    { why: 'cannot overwrite earlier output', text: 'Failed\rSucceeded\r\nnext', want: 'Failed\nSucceeded\nnext' },
    { why: 'cannot delete earlier output', text: 'rm\b\b\x7fls\0', want: 'rm\\u0008\\u0008\\u007fls\\u0000' },
    { why: 'cannot change the writing direction', text: 'user\u202etxt.exe\u2066', want: 'user\\u202etxt.exe\\u2066' },
    { why: 'has only visible line breaks', text: 'a\u2028b\x85c', want: 'a\nb\nc' },
    { why: 'cannot hide one control sequence within another', text: '\x1b[3\x1b[31m1mx', want: '31mx' },
  ])('keeps its readable content and loses terminal control codes: it $why', ({ text, want }) => {
    const plain = plainText(text);
    expect(plain).toBe(want);

    expect(plain).not.toMatch(/[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/);
    expect(plainText(plain)).toBe(plain);
  });

  test('is joined into one line where only one line is available', () => {
    expect(plainLine('a \r\n  b\tc\u2028d')).toBe('a b c d');
  });
});

describe('stored JSON that is prepared for display', () => {
  test('shows escaped characters of any language', () => {
    expect(readableJson('"\\u00E9\\u6587\\ud83d\\ude00\\\\\\u00e9\\u200c"')).toBe('"é文😀\\\\é\u200c"');
  });

  test.each([
    ['control characters', '\\u001b\\u007f\\u009b\\u2028\\u2029'],
    ['bidirectional and invisible characters', '\\u202e\\u2066\\u200f\\u061c\\u200b\\udb40\\udc41'],
    ['a lone surrogate', '\\udc80'],
    ['a quote and a backslash', '\\u0022\\u005c'],
    ['text that only looks like an escape', '\\\\u6587'],
  ])('keeps the escapes of %s', (_what, text) => {
    expect(readableJson(`"${text}"`)).toBe(`"${text}"`);
  });

  test('is truncated by its characters, not by the length of their escapes', () => {
    expect(readableJson(`"${'\\u6587'.repeat(20)}"`, 10)).toBe(`"${'文'.repeat(9)}…`);
  });
});
