// Reduces a Python traceback to the frames in the user's own code, for the error reports of local runs.

const framePattern = /^ {2}File "([^"]*)".*(?:\n {4}.*)*\n?/gm;
const internalFilePattern =
  /^<frozen |\/start_module\.py$|\/(?:arpeggio_local|arpeggio_launcher|importlib)\/|\/(?:site|dist)-packages\/(?:celery|kombu|billiard|vine)\/|\/lib\/python3[^/]*\/(?:json\/|contextlib\.py)/;
const chainSeparator = /(\n(?:The above exception was|During handling of the above exception)[^\n]*\n\n)/;

/**
 * Removes the frames of Celery, of its JSON encoding and of Arpeggio, and any chained exception that has no other
 * frames. Returns an empty string if no frame is the user's.
 */
export function userPythonFrames(traceback: string): string {
  // The parts alternate between exceptions and the sentences that chain them.
  const parts = traceback
    .replace(framePattern, (text, file: string) => (internalFilePattern.test(file) ? '' : text))
    .split(chainSeparator);
  const kept = parts.flatMap((part, at) => (at % 2 === 0 && /^[ |]*File "/m.test(part) ? [parts[at - 1], part] : []));
  return kept.slice(1).join('').trimEnd();
}
