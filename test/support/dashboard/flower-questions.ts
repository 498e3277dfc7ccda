// Browser steps that answer, in Arpeggio's dashboard, the three questions for which people open Flower: what failed,
// what is running, and what got slower. Each starts on the overview page, only clicks, and returns what the last page
// shows.
import type { Page } from 'playwright-core';

/** Opens the overview page, and returns its panel with this title. */

async function openOverviewPanel(page: Page, title: string) {
  await page
    .getByRole('navigation', { name: 'Pages' })
    .getByRole('link', { name: /^Overview/ })
    .click();
  return page.getByRole('region', { name: title });
}

/** What failed in the last ten minutes, and why? One click leads from the name of the task to its traceback. */
export async function whyDidItFail(page: Page, task: string | RegExp): Promise<{ line: string; traceback: string }> {
  const failed = await openOverviewPanel(page, 'Failed in the last 10 minutes');
  const item = failed.getByRole('listitem').filter({ hasText: task }).first();
  const line = await item.innerText();
  await item.getByRole('link').click();
  const traceback = await page.getByRole('region', { name: 'Traceback' }).locator('pre').innerText();
  return { line: inOneLine(line), traceback };
}

/** What is running now, and for how long? One click leads to the full list. Returns the task's row. */
export async function whatRunsNow(page: Page, task: string): Promise<string> {
  const running = await openOverviewPanel(page, 'Running now');
  await running.getByRole('listitem').filter({ hasText: task }).first().waitFor();
  await running.getByRole('link', { name: 'Running now' }).click();
  const rows = page.getByRole('table', { name: 'Tasks' }).getByRole('row');
  return inOneLine(await rows.filter({ hasText: task }).first().innerText());
}

/** Which tasks got slower since the last release? One click leads from the first of them to its releases. */
export async function whatGotSlower(page: Page): Promise<{ tasks: readonly string[]; sentence: string }> {
  const links = (await openOverviewPanel(page, 'Slower since the last release'))
    .getByRole('listitem')
    .getByRole('link');
  await links.first().waitFor();
  const tasks = await links.allInnerTexts();
  await links.first().click();
  return { tasks, sentence: inOneLine(await page.getByText(/^Since the release/).innerText()) };
}

function inOneLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}
