import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { endsInOneTrip, type StepFacts } from '#core/runs/worker-driven/one-trip-step.ts';

const path = new URL('../../support/fixtures/one-trip-steps.json', import.meta.url);
const cases = JSON.parse(readFileSync(path, 'utf8')) as { title: string; facts: StepFacts; endsInOneTrip: boolean }[];

test.each(cases)(
  'only simple canvas steps are finished by their worker in a single Redis round trip (case: $title, one round trip: $endsInOneTrip)',
  (each) => {
    expect(endsInOneTrip(each.facts)).toBe(each.endsInOneTrip);
  },
);
