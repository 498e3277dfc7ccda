import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { openLinkServer } from '../local/python/link-server.ts';
import { createFixtureHandlers } from './fixture-handlers.ts';

/**
 * Entry point of the engine process that the pytest fixture starts (`python/arpeggio_cli/engine.py`). It serves the
 * fixture's requests on the Unix socket whose path is its argument.
 */

const [, , socket = ''] = process.argv;
await openLinkServer(socket, createFixtureHandlers());
// stdin closes when pytest exits, however it exits.
process.stdin.resume().on('close', () => {
  rmSync(dirname(socket), { recursive: true, force: true });
  process.exit();
});
process.stdout.write('ready\n');
