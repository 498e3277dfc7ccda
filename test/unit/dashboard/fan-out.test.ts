import { expect, test } from 'vitest';
import { mapSettled, readAcrossNamespaces } from '../../../dashboard/page/connection/fan-out.ts';
import { Problem } from '../../../dashboard/page/connection/problem.ts';

const read = (namespace: string): Promise<readonly string[]> =>
  namespace === 'bank' ? Promise.reject(new Problem('Denied', 'no')) : Promise.resolve([`of ${namespace}`]);

test('the dashboard still shows the results of other namespaces when the user may not read one namespace', async () => {
  expect(await readAcrossNamespaces(['shop', 'bank', 'ml'], read)).toEqual(['of shop', 'of ml']);
  expect(await readAcrossNamespaces([], read)).toEqual([]);
  await expect(readAcrossNamespaces(['bank'], read)).rejects.toMatchObject({ kind: 'Denied' });
});

test('the dashboard queries a hundred namespaces a few at a time', async () => {
  const names = Array.from({ length: 100 }, (_, n) => `team-${n}`);
  let [open, most] = [0, 0];
  const answers = await mapSettled(names, async (name) => {
    open += 1;
    most = Math.max(most, open);
    await Promise.resolve();
    open -= 1;
    return name;
  });
  expect(answers.map((answer) => answer.status === 'fulfilled' && answer.value)).toEqual(names);
  expect(most).toBe(6);
});
