// A smoke test of the dashboard: visits every page in a browser, and checks that it shows the expected object and no
// error.
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';

/** Objects of one namespace that the dashboard has to show. */
export interface TourObjects {
  readonly namespace: string;
  /** A Workflow that has ended and has not been deleted. */
  readonly workflow: string;
  readonly queue: string;
  /** A WorkerPool with at least one pod. */
  readonly pool: string;
  /** The id of a task of that Workflow whose result is still stored. */
  readonly taskId: string;
  /** The name of that task. */
  readonly task: string;
  /** Additional pages, for objects that not every namespace has. */
  readonly more?: readonly TourPage[];
}

/** A route after `#/`, the title of its page, and another element that the page must show. */
type TourPage = readonly [address: string, title: string, shown?: Locator];

/**
 * Visits the pages, and fails unless each shows its object and no error. The signed-in user needs the role `edit`.
 * `onPage` is called on each page when it has loaded.
 */
export async function tourDashboard(
  page: Page,
  objects: TourObjects,
  onPage?: (address: string) => Promise<void>,
): Promise<void> {
  const main = page.getByRole('main');
  const problems = main.locator('.notice').filter({ has: page.getByRole('button', { name: 'Try again' }) });
  const thrown: string[] = [];
  const onPageError = ({ message }: Error): void => void thrown.push(message);
  page.on('pageerror', onPageError);
  for (const [address, title, shown = main] of [...pagesOf(main, objects), ...(objects.more ?? [])]) {
    await page.goto(new URL(`#/${address}`, page.url()).href);
    try {
      for (const part of [main.getByRole('heading', { level: 1, name: title, exact: true }), shown])
        await part.or(problems).first().waitFor();
      const loading = main.getByText(/^(Loading|Reading) .*…$/);
      await loading.first().waitFor({ state: 'detached' });
    } catch (cause) {
      const text = await page.locator('body').innerText();
      throw new Error(`#/${address} lacks something. It shows:\n${[text, ...thrown].join('\n')}`, { cause });
    }
    expect([...(await problems.allInnerTexts()), ...thrown], `errors on #/${address}`).toEqual([]);
    await onPage?.(address);
  }
  page.off('pageerror', onPageError);
}

function pagesOf(main: Locator, { namespace, workflow, queue, pool, task, taskId }: TourObjects): readonly TourPage[] {
  const link = (name: string): Locator => main.getByRole('link', { name, exact: true });
  const run = `workflows/${namespace}/${workflow}`;
  return [
    ['', 'Overview', main.locator('.tiles')],
    [`workflows?q=${workflow}`, 'Workflows', link(workflow)],
    [run, workflow, main.getByRole('region', { name: 'Graph' })],
    [`${run}?view=tasks`, workflow, main.getByRole('table', { name: 'Tasks' }).getByRole('link')],
    [`${run}?view=timeline`, workflow, main.locator('.timeline').getByRole('link')],
    [`${run}?view=durations`, workflow, main.locator('.durations')],
    [`${run}?view=cost`, workflow, main.locator('.costs')],
    [`${run}?view=spec`, workflow, main.getByLabel('Spec')],
    [`${run}?view=events`, workflow, main.locator('.view > .lines').or(main.getByText(/^No events/))],
    ['queues', 'Queues', link(queue)],
    [`queues/${namespace}/${queue}`, queue, main.getByRole('figure', { name: 'Depth' })],
    ['pools', 'Pools', link(pool)],
    [`pools/${namespace}/${pool}`, pool, main.getByText(`${pool}-`)],
    [`workers?q=${pool}`, 'Workers', link(pool)],
    [`tasks?id=${taskId}`, 'Find a task', main.getByRole('article').getByText(namespace, { exact: true })],
    [`tasks?q=${taskId}`, 'Tasks', main.getByRole('table', { name: 'Tasks' }).getByRole('link')],
    [`tasks/${namespace}/${taskId}`, task, main.getByText(taskId, { exact: true })],
    ['failures', 'Failures', main.getByRole('table').or(main.getByText(/^No failure is recorded/))],
    ['statistics', 'Statistics', link(task)],
    [`statistics/${namespace}/${task}`, task, main.getByRole('figure', { name: 'Running time' })],
    ['costs', 'Costs', main.getByRole('table', { name: 'Slots' }).getByText(namespace, { exact: true })],
    ['dead-letters', 'Dead letters', main.getByRole('article').or(main.getByText('No dead letters'))],
    [`past-runs?q=${workflow}`, 'Past runs', link(workflow)],
    [`past-runs/${namespace}/${workflow}`, workflow, main.getByText('How long each step took')],
    [`compare/${namespace}/template/${workflow}`, `Runs of template ${workflow}`],
  ];
}
