// The folders that the cluster tools use: the repository, the cache, and the state of the local cluster.
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { cacheFolder } from '../../scripts/cache-folder.ts';

/** The root folder of this repository. */
export const REPOSITORY = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

export { cacheFolder };

/**
 * The folder of the one cluster that `npm run cluster` manages: `ARPEGGIO_CLUSTER_DIR`, by default `cluster` in the
 * cache.
 */
export function clusterFolder(): string {
  const configured = process.env['ARPEGGIO_CLUSTER_DIR'];
  return configured === undefined || configured === '' ? join(cacheFolder(), 'cluster') : resolve(configured);
}

/**
 * The full command for this cluster, such as `npm run cluster -- down`. It includes `ARPEGGIO_CLUSTER_DIR` if that is
 * set, because every command needs it.
 */
export function clusterCommand(command: string): string {
  const configured = process.env['ARPEGGIO_CLUSTER_DIR'];
  const envPrefix =
    configured === undefined || configured === '' ? '' : `ARPEGGIO_CLUSTER_DIR=${shellQuote(clusterFolder())} `;
  return `${envPrefix}npm run cluster -- ${command}`;
}
