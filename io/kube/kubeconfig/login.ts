import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

/** What another program has got for the user: a token, a certificate with its key, or both. */
export interface Login {
  readonly token?: string | undefined;
  readonly certificate?: { readonly cert: string; readonly key: string };
  /** Infinity if the login holds until the server refuses it. */
  readonly expiresAtMs: number;
}

/** What a program that logs the user in gets from this one. */
export interface LoginSurroundings {
  readonly env: NodeJS.ProcessEnv;
  /** Whether stdin is a terminal on which the user may be asked something. */
  readonly hasTerminal?: boolean;
  /** Ends a login that is under way. */
  readonly signal?: AbortSignal;
}

/** Runs a program to its end. It writes to our stderr, so that the user sees a device code or a question at once. */
export async function runLoginProgram(
  command: string,
  args: readonly string[],
  { env, hasTerminal, signal }: LoginSurroundings,
): Promise<{ readonly failure: string | undefined; readonly output: string }> {
  const child = spawn(command, args, { env, signal, stdio: [hasTerminal ? 'inherit' : 'ignore', 'pipe', 'inherit'] });
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  const { exitCode, signalCode } = child;
  return { output, failure: exitCode === 0 ? undefined : (signalCode ?? `exit code ${exitCode}`) };
}
