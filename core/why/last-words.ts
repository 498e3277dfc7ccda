const tracebackStart = 'Traceback (most recent call last):';
/** The kubelet keeps only the end of the output, so the start of a traceback may be missing. */
const frame = /^\s+File ".*", line \d+/;

/**
 * The part of a container's last output that says why it ended: the exception that ends a Python traceback, or else
 * the last line.
 */
export function lastWords(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const lastFrame = lines.findLastIndex((line) => frame.test(line) || line.endsWith(tracebackStart));
  const exception = lastFrame < 0 ? -1 : lines.findIndex((line, at) => at > lastFrame && /^\S/.test(line));
  return (exception < 0 ? lines.slice(-1) : lines.slice(exception)).map((line) => line.trim()).join(' ');
}
