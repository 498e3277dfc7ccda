// Removes the stack frames of libraries, runtimes and the worker from a Python or Node.js traceback, so that the
// dashboard can show the user's code first.

/** A traceback that has only the frames of the user's code. */
export interface UserFrames {
  readonly text: string;
  /** How many frames were removed. */
  readonly hidden: number;
}

/** A frame with its source lines, or any other line of the traceback. */
interface Part {
  /** Undefined if this is not a frame. */
  readonly file: string | undefined;
  readonly lines: string[];
}

/** In an exception group, Python prefixes each line with bars. */
const pythonFrame = /^([ |]*)File "([^"]*)", line \d/;
const nodeFrame = /^\s+at (?:.*? \((.*)\)(?: \{)?|(?:async )?(\S*:\d+:\d+)(?: \{)?)$/;

/**
 * The paths of the runtimes, Celery and Arpeggio's workers, both in their images and in a checkout. In a pod, the
 * launcher's paths are relative.
 */
const workerPathPatterns = [
  /^(node:|<|index \d|native$)/,
  /(^|\/)(worker-image|arpeggio_launcher|arpeggio_celery)\//,
  /^(file:\/\/)?\/app\/[^/]+\.mjs:/,
  /\/task-thread\.mjs:/,
  /-packages\/(celery|billiard|kombu|gevent|eventlet)\//,
  /\/lib(64)?\/python[\d.]+\/(?!(site|dist)-packages\/)/,
];
const packagePathPattern = /\/(node_modules|site-packages|dist-packages)\//;

/**
 * Removes library frames, and keeps all other lines in order. If the app itself is installed as a package, the frames
 * of all packages are kept. A traceback without any user frame is returned unchanged.
 */
export function userFramesOf(traceback: string): UserFrames {
  const parts = partsOf(traceback);
  const files = parts.flatMap(({ file }) => file ?? []);
  const libraryFiles = [[...workerPathPatterns, packagePathPattern], workerPathPatterns]
    .map((patterns) => new Set(files.filter((file) => patterns.some((pattern) => pattern.test(file)))))
    .find((excluded) => files.some((file) => !excluded.has(file)));
  const kept = parts.filter(({ file }) => file === undefined || libraryFiles?.has(file) !== true);
  return { text: kept.flatMap(({ lines }) => lines).join('\n'), hidden: parts.length - kept.length };
}

function partsOf(traceback: string): readonly Part[] {
  const parts: Part[] = [];
  let sourceStart: string | undefined;
  for (const line of traceback.split('\n')) {
    const [, indent, file] = pythonFrame.exec(line) ?? [];
    if (file === undefined && sourceStart !== undefined && line.startsWith(sourceStart)) {
      parts.at(-1)?.lines.push(line);
      continue;
    }
    sourceStart = indent === undefined ? undefined : `${indent} `;
    parts.push({ file: file ?? fileOfNodeFrame(line), lines: [line] });
  }
  return parts;
}

function fileOfNodeFrame(line: string): string | undefined {
  const [, named, bare] = nodeFrame.exec(line) ?? [];
  return named ?? bare;
}
