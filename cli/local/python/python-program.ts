// Spawns one of Arpeggio's Python modules in the user's interpreter, serves its requests over a private socket, and
// makes sure that all its processes and files are removed when this process exits.
import { spawn, type ChildProcess } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { Unusable } from '../../exit-code.ts';
import { openLinkServer, type RequestHandlers } from './link-server.ts';
import { PrivateFolder } from './private-folder.ts';
import type { PythonTarget } from './select-python.ts';
import { userPythonFrames } from './filter-traceback.ts';

export interface PythonProgramOptions {
  readonly choice: PythonTarget;
  /** A module of `python/arpeggio_local/` that has a `main` function. */
  readonly module: string;
  readonly answers?: RequestHandlers;
  /** Extra fields for the JSON that the module receives in `sys.argv[2]`. */
  readonly settings?: object;
  /** The environment variables. Defaults to those of this process. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

interface StartupFailure {
  readonly sentence: string;
  readonly traceback: string;
}

/**
 * A shell script that kills Python's process group and removes the private folder when its stdin closes, which happens
 * however this process exits. A Python thread could not do this: it may never be scheduled while a task is inside a
 * library.
 */
const guardScript = 'read _; kill -s KILL -- "-$1"; rm -rf "$2"';

/** A running Python module. It has its own process group, so that Ctrl-C reaches only the `arpeggio` command. */
export class PythonProgram<Ready = unknown> {
  /** Resolves to a description such as `exit code 1` when the main Python process has exited. */
  readonly ended: Promise<string>;
  readonly #guard: ChildProcess | undefined;
  readonly #guardEnded: Promise<unknown>;
  readonly #folder: PrivateFolder;
  readonly #closeLink: () => void;
  #ready: Ready | undefined;

  private constructor(options: PythonProgramOptions, folder: PrivateFolder, closeLink: () => void) {
    const { choice, module, settings, env: given = process.env } = options;
    const args = [join(folder.path, 'start_module.py'), module, JSON.stringify({ ...choice, ...settings })];
    const { PYTHONPATH: userPath = '' } = given;
    const PYTHONPATH = userPath === '' ? folder.path : folder.path + delimiter + userPath;
    const env = { ...given, PYTHONPATH, ARPEGGIO_LOCAL_SOCKET: folder.socket };
    // Python's stdout goes to stderr, because the command's stdout is reserved for its result.
    const python = spawn(choice.program, args, { env, detached: true, stdio: [0, 2, 2] });
    this.ended = waitForExit(python);
    this.#guard =
      python.pid === undefined
        ? undefined
        : spawn('/bin/sh', ['-c', guardScript, 'arpeggio-guard', String(python.pid), folder.path], {
            env: { PATH: '/usr/bin:/bin' },
            detached: true,
            stdio: ['pipe', 'ignore', 'ignore'],
          });
    this.#guardEnded = this.#guard === undefined ? Promise.resolve() : waitForExit(this.#guard);
    this.#folder = folder;
    this.#closeLink = closeLink;
  }

  /**
   * Resolves when the module has sent the `ready` request. Throws `Unusable`, with the user's frames of the traceback.
   */
  static async start<Ready>(options: PythonProgramOptions): Promise<PythonProgram<Ready>> {
    const { promise, resolve, reject } = Promise.withResolvers<Ready>();
    const folder = new PrivateFolder();
    const refuse = ({ sentence, traceback }: StartupFailure): void =>
      reject(new Unusable(`${sentence}\n${userPythonFrames(traceback)}`.trimEnd()));
    const closeLink = await openLinkServer(folder.socket, { ...options.answers, ready: resolve, refuse });
    const program = new PythonProgram<Ready>(options, folder, closeLink);
    const { program: path } = options.choice;
    void program.ended.then((how) =>
      reject(
        new Unusable(
          `${path} exited with ${how} before it had imported the app; try importing the app in that Python ` +
            'interpreter',
        ),
      ),
    );
    try {
      program.#ready = await promise;
      return program;
    } catch (error) {
      await program.close();
      throw error;
    }
  }

  /** The payload of the `ready` request. */
  get ready(): Ready {
    return this.#ready as Ready;
  }

  /**
   * Waits up to `graceMs` for Python to exit. Then kills all its processes, including those that tasks have started.
   */
  async close(graceMs = 0): Promise<void> {
    const late = Promise.withResolvers<undefined>();
    const timer = setTimeout(() => late.resolve(undefined), graceMs);
    await Promise.race([this.ended, late.promise]);
    clearTimeout(timer);
    this.#guard?.stdin?.on('error', () => undefined).end();
    await this.#guardEnded;
    this.#closeLink();
    this.#folder.remove();
  }
}

function waitForExit(child: ChildProcess): Promise<string> {
  return new Promise((resolve) => {
    child.on('error', ({ message }) => resolve(`"${message}"`));
    child.on('exit', (code, signal) => resolve(signal ?? `exit code ${String(code)}`));
  });
}
