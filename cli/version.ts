import { readFileSync } from 'node:fs';

/** Defined at build time when the program is bundled into a single file, which has no package.json beside it. */
declare const ARPEGGIO_VERSION: string | undefined;

/** Returns the version of the CLI: the one built into the bundle, or else the one in package.json. */
export function version(): string {
  if (typeof ARPEGGIO_VERSION === 'string') return ARPEGGIO_VERSION;
  const file = new URL('../package.json', import.meta.url);
  return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
}
