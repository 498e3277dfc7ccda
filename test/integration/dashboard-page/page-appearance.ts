import type { Page } from 'playwright-core';

/** What is used of the browser. Its own types clash with those of Node in the servers that these tests start. */
interface Part {
  readonly localName: string;
  readonly className: string;
  readonly scrollWidth: number;
  readonly clientWidth: number;
}
declare const document: { readonly documentElement: Part };
declare const getComputedStyle: (part: Part) => { readonly color: string; readonly backgroundColor: string };

/** The parts of the page that scroll sideways and should not. Tabs, code and the graph may. */
export function tooWideIn(page: Page): Promise<readonly string[]> {
  return page
    .locator('html, main, .table-body')
    .evaluateAll((parts: Part[]) =>
      parts
        .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)
        .map(({ localName, className, scrollWidth }) => `${localName}.${className} needs ${scrollWidth} pixels`),
    );
}

/** `dark` is light text on a dark ground. */
export async function coloursOf(page: Page): Promise<'light' | 'dark' | 'unreadable'> {
  const colours = await page
    .getByRole('heading', { level: 1 })
    .evaluate((title: Part) => [
      getComputedStyle(title).color,
      getComputedStyle(document.documentElement).backgroundColor,
    ]);
  const [isInkDark, isGroundDark] = colours.map((colour) => Number(/\d+/.exec(colour)?.[0]) < 128);
  if (isInkDark === isGroundDark) return 'unreadable';
  return isGroundDark === true ? 'dark' : 'light';
}
