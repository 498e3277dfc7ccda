// Packs the launcher, the Python package that starts the worker in a Celery pod, as a file for a ConfigMap and as
// arguments for `python -c`. Either way, the user's image needs nothing but Celery.
import { createHash } from 'node:crypto';
import { deflateSync, gzipSync } from 'node:zlib';
import { compactLauncherProtocol, launcherProtocol } from '#core/celery/launcher-protocol.ts';
import { pythonSources, type PythonSources } from './python-sources.ts';

export const launcherFolder = '/etc/arpeggio/launcher';
export const launcherFileName = 'launcher.json.gz';

/** A comment, or a string literal as Python 3.7 reads it. Strings are matched so that a `#` in them stays. */
const COMMENT_OR_STRING = / *#.*|("""|'''|"|')(?:\\[^]|[^\\])*?\1/g;

export interface Launcher {
  /**
   * The embedded launcher, as the arguments after `python -c` and before Celery's own options: a bootstrap program, and
   * the package that it unpacks.
   */
  readonly words: readonly string[];
  readonly mounted: {
    /** The arguments that replace the embedded ones: a program that verifies the file, its path, and the digest. */
    readonly words: readonly string[];
    /** The SHA-256 of the uncompressed content, because the output of zlib may differ between machines. */
    readonly digest: string;
    readonly file: () => Buffer;
  };
  /** The program of the startup probe. */
  readonly probe: string;
  /** The module that loads the launcher in the Python programs of an attached pod. */
  readonly attach: string;
}

/**
 * The length of each argument. Linux rejects one of 128 KiB. All arguments together may have 2 MiB, and a Deployment
 * 1.5 MB.
 */
const PART_CHARACTERS = 100_000;

export function packLauncher(sources: PythonSources): Launcher {
  const modules = Object.entries(sources)
    .filter(([path]) => !path.startsWith('pod_commands/'))
    .map(([path, source]) => [path, path.endsWith('.py') ? withoutComments(source) : source] as const);
  const packed = deflateSync(JSON.stringify(Object.fromEntries(modules)), { level: 9 }).toString('base64');
  const parts = Array.from({ length: Math.ceil(packed.length / PART_CHARACTERS) }, (_, at) =>
    packed.slice(at * PART_CHARACTERS, (at + 1) * PART_CHARACTERS),
  );
  const command = (name: string): string => {
    const text = sources[`pod_commands/${name}.py`];
    if (text === undefined) throw new Error(`python/pod_commands/${name}.py is missing`);
    return text;
  };
  const content = JSON.stringify({ ...Object.fromEntries(modules), 'pod_commands/bootstrap.py': command('bootstrap') });
  const digest = createHash('sha256').update(content).digest('hex');
  let file: Buffer | undefined;
  return {
    words: [launcherProtocol + command('bootstrap'), ...parts],
    mounted: {
      words: [launcherProtocol + command('load_mounted'), `${launcherFolder}/${launcherFileName}`, digest],
      digest,
      file: () => (file ??= gzipSync(content)),
    },
    probe: command('startup_probe'),
    attach: command('attach'),
  };
}

/**
 * Encodes the arguments without whitespace, for an image's entrypoint. Many end with `exec $@`, which splits arguments
 * at whitespace.
 */
export function withoutWhiteSpace([program = '', ...parts]: readonly string[]): readonly string[] {
  const packed = Buffer.from(program).toString('base64');
  return [`exec(__import__('base64').b64decode('${packed}'))${compactLauncherProtocol}`, ...parts];
}

/** Escapes `$`, because Kubernetes expands `$(NAME)` in commands and reads `$$` as `$`. */
export function escapeDollars(text: string): string {
  return text.replaceAll('$', '$$$$');
}

/** The launcher of this release. */
export const launcher: Launcher = packLauncher(pythonSources());

/**
 * Removes comments and docstrings from the launcher's modules. Python keeps several copies of its arguments, at four
 * bytes a character, so each character of the packed launcher costs every Celery pod about 13 bytes of memory. Returns
 * the source with the same code at the same lines and columns, so that tracebacks match the repository. A docstring
 * becomes an empty string, because it may be the whole body of a class or a function.
 */
export function withoutComments(source: string): string {
  return source.replaceAll(COMMENT_OR_STRING, (text: string, quote: string | undefined, at: number) => {
    if (quote === undefined) return '';
    const isDocstring = quote === '"""' && beginsBody(source.slice(0, at)) && source[at + text.length] === '\n';
    return isDocstring ? `''${text.replaceAll(/[^\n]/g, '')}` : text;
  });
}

/** Whether the text that follows is the first of a module, or of the lines after a colon. */
function beginsBody(before: string): boolean {
  const code = before.trimEnd();
  return code === '' || (code.endsWith(':') && before.includes('\n', code.length));
}
