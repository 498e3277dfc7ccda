// Serves the built manual locally, for `npm run docs -- --serve` and for the tests of the site.
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { installSiteGenerator } from './build-site.ts';

type Preview = { readonly resolvedUrls: { readonly local: readonly [string] }; close(): Promise<void> };
type Vite = { preview(settings: object): Promise<Preview> };

/** Listens on a free port of the loopback address. The server is Vite's preview server, which comes with VitePress. */
export async function serveSite(folder: string, base = '/'): Promise<{ url: string; stop(): Promise<void> }> {
  const entry = join(await installSiteGenerator(), 'node_modules/vite/dist/node/index.js');
  const vite = (await import(pathToFileURL(entry).href)) as Vite;
  const server = await vite.preview({
    configFile: false,
    appType: 'mpa',
    root: dirname(folder),
    base,
    build: { outDir: folder },
    preview: { host: '127.0.0.1', port: 0, cors: false },
  });
  return { url: server.resolvedUrls.local[0], stop: () => server.close() };
}
