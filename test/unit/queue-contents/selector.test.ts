import { describe, expect, test } from 'vitest';
import { isSelected, parseSelector } from '#core/queues/contents/selector.ts';

const texts = { queue: 'mail', task: 'send_email' };

describe('a Kubernetes-style selector for dead letters', () => {
  test.each([
    ['', true],
    ['queue=mail', true],
    ['queue==mail', true],
    ['queue=video', false],
    ['queue!=video,task=send_email', true],
    ['queue!=mail', false],
    ['queue in (video,mail)', true],
    ['queue in (video, mail),task=cut', false],
    ['queue notin (video)', true],
    ['queue notin (mail)', false],
    ['queue', true],
    ['reason', false],
    ['!reason', true],
    ['!queue', false],
    // Without the label nothing is equal, and everything else is true.
    ['reason=Poison', false],
    ['reason!=Poison', true],
  ])('matches a dead letter of the queue "mail" only if all its terms hold ("%s": %s)', (text, selects) => {
    const parsed = parseSelector(text);
    expect(parsed.ok && isSelected(texts, parsed.value)).toBe(selects);
  });

  test.each(['a b', 'queue=a=b', '=a', 'queue in mail'])('is rejected if its syntax is invalid: "%s"', (text) => {
    expect(parseSelector(text)).toEqual({
      ok: false,
      error: expect.stringContaining('is not a valid selector') as string,
    });
  });
});
