import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import { RetainedBudget } from '#operator/engine/memory/retained-budget.ts';
import { RetainedTexts } from '#operator/engine/memory/retained-texts.ts';
import { TextFetcher, type TextFetcherOptions } from '#operator/engine/run/text-fetcher.ts';
import { WorkBudget } from '#operator/engine/memory/work-budget.ts';

test('a list of many large results is fetched in several requests, because Redis may limit the size of a reply', async () => {
  const length = limits.fetchedBytes / 4;
  const slots = Array.from({ length: 50 }, (_, slot) => slot);
  const texts = new RetainedTexts({ budget: new RetainedBudget(), namespace: 'ml', mayEvict: () => true });
  texts.replace(new Map<number, RetainedText>(slots.map((slot) => [slot, length])));
  const asked: number[] = [];
  const store = {
    texts: (_key: unknown, _maps: unknown, some: readonly number[]) => {
      asked.push(some.length);
      return Promise.resolve(some.map((slot) => `"${slot}"` as JsonText));
    },
  };
  const memory = { texts, state: { maps: new Map() } };
  const options = { key: { uid: 'u', run48: '0' }, memory, store, workBudget: new WorkBudget() };
  const supplies = new TextFetcher(options as unknown as TextFetcherOptions);
  expect(await supplies.fetch([{ slots, length: slots.length * length }])).toBe(true);
  expect(slots.every((slot) => texts.get(slot) === `"${slot}"`)).toBe(true);
  expect(Math.max(...asked)).toBe(4);
});
