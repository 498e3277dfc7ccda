import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { emptyEmbed } from '#core/celery/embed.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { ListEntry } from '#core/queues/contents/list-entry.ts';
import { deadLetterColumns, showDeadLetter } from '#core/queues/contents/show-dead-letter.ts';
import { tableOf } from '#core/queues/contents/table.ts';

const at = '2026-12-23T08:00:00.000Z';
const place = { namespace: 'shop', queue: 'mail' };

function messageWith(argument: string, task = 'send_email'): string {
  const argsText = JSON.stringify([argument]) as JsonText;
  return encodeTaskMessage({
    id: 'one',
    task,
    argsText,
    kwargsText: '{}' as JsonText,
    queue: 'mail',
    deliveryTag: 't',
  });
}

/** As Redis returns it: a long letter without its middle. */
function entryOf(letter: string, isLong = false): ListEntry {
  const { length: bytes } = letter;
  if (!isLong) return { mark: '0123456789ab', bytes, head: letter, tail: undefined };
  return { mark: '0123456789ab', bytes, head: letter.slice(0, 200), tail: letter.slice(-1_500) };
}

const show = (entry: ListEntry, maxCharacters = 20) => showDeadLetter(entry, place, { maxCharacters }).object;

describe('a dead-lettered message', () => {
  const letter = (text: string): string => JSON.stringify({ reason: 'Poison', message: 'It "died".', at, text });

  test('is shown with the beginning of its arguments', () => {
    expect(show(entryOf(letter(messageWith('x'.repeat(50)))))).toMatchObject({
      metadata: { name: 'mail-0123456789ab', creationTimestamp: '2026-12-23T08:00:00Z' },
      task: 'send_email',
      taskId: 'one',
      reason: 'Poison',
      message: 'It "died".',
      lastTime: at,
      count: 1,
      args: `["${'x'.repeat(18)}…`,
    });
  });

  const errback = '{"task":"refund"}' as JsonText;
  const body = `{"task":"ship","options":{"link_error":[${errback}]}}` as JsonText;
  test.each([
    ['has no errback', {}, {}, false],
    ['has an errback', { errbacks: [errback] }, {}, true],
    ['is in a chord with an errback', { chord: body }, {}, true],
    ['leads to such a chord', { chain: [`{"task":"pack","options":{"chord":${body}}}` as JsonText] }, {}, true],
    ['precedes a step with an errback', { chain: [body] }, {}, false],
    ['is of an unknown task', { errbacks: [errback] }, { message: "NotRegistered('a')" }, false],
    ['is too long to be read', {}, { isLong: true }, true],
    ['is too long, but its letter denies errbacks', {}, { isLong: true, hasRunErrbacks: false }, false],
  ])('of a failing release shows whether errbacks have run if it %s', (_, embed, fields, expected) => {
    const call = { id: 'one', task: 'a', argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
    const text = encodeTaskMessage({ ...call, embed: { ...emptyEmbed, ...embed }, queue: 'mail', deliveryTag: 't' });
    const stored = JSON.stringify({ release: 'B', reason: 'Failed', message: 'Boom()', at, ...fields, text });
    expect(show(entryOf(stored, 'isLong' in fields)).hasRunErrbacks ?? false).toBe(expected);
  });

  test('is shown without its arguments if it is too long to be read', () => {
    const shown = show(entryOf(letter(messageWith('x'.repeat(5_000))), true));
    expect(shown).toMatchObject({ task: 'send_email', taskId: 'one', reason: 'Poison', message: 'It "died".' });
    expect(shown).not.toHaveProperty('args');
  });

  test.each([
    [
      'as Python writes it',
      `{"reason": "Poison", "message": "m", "at": "${at}", "text": "{\\"headers\\": {\\"task\\": \\"a\\"}}"}`,
      'a',
      'Poison',
    ],
    ['that holds no message', letter('{"half'), '', 'Poison'],
    ['that is malformed', 'oops', '', 'Unreadable'],
  ])('%s is still shown, with whatever task name and reason can be read', (_what, text, task, reason) => {
    expect(show(entryOf(text))).toMatchObject({ task, reason });
  });

  test("cannot send control codes to the viewer's terminal", () => {
    const object = show(entryOf(letter(messageWith('', 'send\u001b[2J\nemail'))));
    const columns = deadLetterColumns.filter(({ priority }) => priority !== 1);
    const table = tableOf([object], columns, { metadata: {}, nowMs: Date.parse(at), objectOf: () => null });
    expect(table).toMatchObject({ rows: [{ cells: ['mail-0123456789ab', 'send email', 'Poison', 1, '0s', '0s'] }] });
  });
});
