// Entry point of the kubectl plugin `kubectl arpeggio`. Runs the command line, and turns Ctrl-C into an abort signal.
import { runPlugin } from './program.ts';

const interrupt = new AbortController();
process.once('SIGINT', () => interrupt.abort());
// No top-level await: the single-file executable is a script, not a module.
void runPlugin(process.argv.slice(2), interrupt.signal).then((code) => {
  // `process.exit` could cut off output that is still being written to a pipe.
  process.exitCode = code;
});
