// Extracts the reason for a crash from the last output of a container: the exception at the end of a Python traceback,
// or else the last line.

const tracebackStart = 'Traceback (most recent call last):';
/**
 * Matches a frame of a traceback. The kubelet retains only the end of the output, so the first line of the traceback
 * may be missing.
 */
const frame = /^\s+File ".*", line \d+/;

/** Returns the reason as a single line. */
export function crashMessageOf(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const lastFrame = lines.findLastIndex((line) => frame.test(line) || line.endsWith(tracebackStart));
  const exception = lastFrame < 0 ? -1 : lines.findIndex((line, at) => at > lastFrame && /^\S/.test(line));
  return (exception < 0 ? lines.slice(-1) : lines.slice(exception)).map((line) => line.trim()).join(' ');
}
