// Entry point of the kubectl plugin `kubectl arpeggio`. Runs the command line, and turns Ctrl-C into an abort signal.
import { performPlugin } from './program.ts';

const leaving = new AbortController();
process.once('SIGINT', () => leaving.abort());
// No top-level await: the single-file executable is a script, not a module.
void performPlugin(process.argv.slice(2), leaving.signal).then((code) => {
  // `process.exit` could cut off output that is still being written to a pipe.
  process.exitCode = code;
});
