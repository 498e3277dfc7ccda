import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { localSources } from './local-sources.ts';

/**
 * Maximum length of the parent folder's path. macOS limits a socket path to 103 bytes, and ours is 21 bytes longer than
 * the parent's.
 */
const maxParentPathBytes = 80;

/**
 * A temporary folder that only the current user can access. It holds Arpeggio's Python sources, and the socket through
 * which Python calls this process during a local run.
 */
export class PrivateFolder {
  readonly path: string;
  readonly socket: string;

  constructor() {
    const parent = tmpdir();
    const fits = Buffer.byteLength(parent) <= maxParentPathBytes && !parent.includes(delimiter);
    this.path = mkdtempSync(join(fits ? parent : '/tmp', 'arpeggio-'));
    this.socket = join(this.path, 'link');
    for (const [name, text] of Object.entries(localSources())) {
      mkdirSync(dirname(join(this.path, name)), { recursive: true });
      writeFileSync(join(this.path, name), text);
    }
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true, maxRetries: 3 });
  }
}
