// Process lifecycle for the programs that run in the cluster: reading the configuration, logging unhandled errors, and
// graceful shutdown on SIGTERM.
import type { Log } from '#core/base/log.ts';
import { ConfigError } from './environment.ts';

/** The process exits if stopping takes longer than this. Otherwise the kubelet would kill it. */
const shutdownTimeoutMs = 20_000;

/** Parses the configuration from the environment. If it is invalid, prints the reason and exits with code 2. */
export function configOrExit<T>(parse: (environment: NodeJS.ProcessEnv) => T): T {
  try {
    return parse(process.env);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exit(2);
  }
}

/** Logs unhandled rejections and uncaught exceptions, and exits after the latter. */
export function logUnhandledErrors(log: Log): void {
  process.on('unhandledRejection', (error) => {
    // A single unhandled promise does not damage the state of other work, so the process goes on.
    log.error({ err: error }, 'unhandled promise rejection');
  });
  process.on('uncaughtException', (error) => {
    log.error({ err: error }, 'uncaught exception; exiting');
    process.exit(1);
  });
}

/** Shuts down gracefully on SIGTERM or SIGINT. Until this is called, a signal ends the process immediately. */
export function stopOnSignal(log: Log, stop: () => Promise<void>): void {
  for (const name of ['SIGTERM', 'SIGINT'] as const) {
    process.once(name, () => {
      log.info({ signal: name }, 'stopping');
      setTimeout(() => process.exit(1), shutdownTimeoutMs).unref();
      void stop().then(() => process.exit(0));
    });
  }
}
