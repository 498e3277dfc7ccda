// Builds the VitePress sidebar of the manual's site from `docs/README.md`, so that there is only one table of contents.
import { join } from 'node:path';
import { sitePathOf } from './site-pages.ts';

export type SidebarPart = {
  readonly text: string;
  readonly collapsed: boolean;
  readonly items: readonly { readonly text: string; readonly link: string }[];
};

/** One section for each heading of the index, and one entry for each item of its list. */
export function sidebarOf(index: string): readonly SidebarPart[] {
  const [, ...parts] = index.split(/^## /m);
  return parts.map((part, at) => ({
    text: part.slice(0, part.indexOf('\n')),
    collapsed: at > 0,
    items: [...part.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)].map(([, text = '', link = '']) => ({
      text: text.replaceAll('`', ''),
      link: `/${sitePathOf(join('docs', link))}`,
    })),
  }));
}
