// Recognizes errors of the network in the text of an error or a traceback, of Node.js or of Python.

const patterns = [
  // The codes of the system and of undici.
  /\bE(CONN[A-Z]+|TIMEDOUT|NOTFOUND|AI_[A-Z]+|(HOST|NET)(UNREACH|DOWN)|PIPE)\b|\bUND_ERR_(SOCKET|\w+_TIMEOUT)/,
  // Python's own exceptions for those codes, and their namesakes in client libraries.
  /\b(gaierror|URLError|IncompleteRead|BrokenPipeError|\w*(Connect(ion)?(Refused|Reset|Aborted|Closed|Lost)?Error|Disconnected(Error)?|Timeout(Error)?|Unavailable(Error)?))[(:]/,
  // The system's messages for those codes, and the messages of clients that drop the code.
  /fetch failed|socket hang up|timed out|name resolution|service not known|no route to host|network is unreachable|gone away/i,
  /connection (was |is |unexpectedly )?(refused|reset|closed|lost|broken|terminated|failed|to server)|server disconnected/i,
  /(not|n\\?'t|failed to|unable to) connect|(lost|closed( the)?) connection|stream has been aborted|payload is not completed/i,
  /timeout (of \d+ ?ms )?(exceeded|expired)|deadline[ _]exceeded|reading SSH protocol banner/i,
  // A proxy or a load balancer reports the same faults as an HTTP status.
  /bad gateway|service (temporarily )?unavailable|gateway time-?out|\bstatus( code)?[ :=]+50[234]\b/i,
];

/** The frames of a traceback. Their source lines may name a class such as `Timeout` that was never raised. */
const frames = /^ {2}File .*(\n {4}.*)*/gm;

export function isNetworkError(text: string): boolean {
  const messages = text.replaceAll(frames, '');
  return patterns.some((pattern) => pattern.test(messages));
}
