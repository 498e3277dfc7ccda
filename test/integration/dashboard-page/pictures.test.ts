import { join } from 'node:path';
import type { Page, Route } from 'playwright-core';
import { afterAll, beforeAll, describe, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

/** `ARPEGGIO_SCREENSHOTS=docs/images` renews the pictures of the documentation. */
const folder = process.env['ARPEGGIO_SCREENSHOTS'];

/** Files of tasks have the place that they have in an image. */
const asInImage = (text: string): string =>
  text.replaceAll(`${REPOSITORY}/test/integration/dashboard-page`, '/app/tasks');

describe.runIf(folder !== undefined)('the dashboard screenshot for the documentation shows', () => {
  let lab: PageLab;
  beforeAll(async () => {
    lab = await startPageLab();
  });
  afterAll(() => lab.stop());

  const photograph = (page: Page, name: string) => page.screenshot({ path: join(folder ?? '', `${name}.png`) });

  test('a Workflow that is waiting', async () => {
    await lab.space.create('TaskQueue', 'gpu', {});
    const group = Array.from({ length: 4 }, (_, n) => ({ name: `preprocess_${n}`, task: 'add' }));
    const train = { name: 'train_model', task: 'add', queue: 'gpu' };
    const chain = [{ name: 'load_data', task: 'load' }, { group }, train, { name: 'evaluate', task: 'load' }];
    await lab.space.create('Workflow', 'nightly-train', { chain });
    const page = await lab.open('#/workflows/shop/nightly-train');
    await page.getByText(/no WorkerPool serves TaskQueue gpu/).waitFor();
    await photograph(page, 'dashboard-waiting');
  });

  test('a task that failed', async () => {
    const chain = [{ task: 'load' }, { task: 'make_thumbnail' }, { task: 'add' }];
    await lab.space.run('image-thumbnail', { chain });
    const page = await lab.open('#/', 'editor', { colorScheme: 'dark' });
    await page.route('**/pods/cpu-1/log*', (route) => route.fulfill({ body: asInImage(lab.worker.output()) }));
    await page.route('**/taskresults/*', async (route: Route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: asInImage(await response.text()) });
    });
    await page.getByRole('link', { name: 'image-thumbnail' }).click();
    await page.getByText(/reading the image/).waitFor();
    await page
      .getByText(/at make_thumbnail/)
      .first()
      .waitFor();
    await photograph(page, 'dashboard-failure');
  });
});
