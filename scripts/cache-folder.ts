import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * The cache folder of the build scripts and tools, for files that can be deleted and recreated:
 * `$XDG_CACHE_HOME/arpeggio`, by default `~/.cache/arpeggio`.
 */
export function cacheFolder(): string {
  const cache = process.env['XDG_CACHE_HOME'];
  return join(cache === undefined || cache === '' ? join(homedir(), '.cache') : cache, 'arpeggio');
}
