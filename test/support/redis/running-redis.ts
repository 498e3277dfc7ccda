// The options and the interface that both kinds of test Redis share: the child process and the container.

/** No snapshots, and enough databases for each test of a file to have its own. */
export const TEST_SERVER_ARGS: readonly string[] = ['--save', '', '--databases', '64'];

export type RedisOptions = {
  /** Sync every change to an append-only file, so that a kill and a restart lose nothing. Default: persist nothing. */
  readonly appendOnly?: boolean;
  /** Require this password from clients. Default: none. */
  readonly password?: string;
  /** Run it in a container, from the image that the chart names, if Docker is available. Default: as a process. */
  readonly inContainer?: boolean;
  /** The server program, run as a process. Default: the machine's `redis-server`. */
  readonly server?: string;
};

/** A real Redis server for one test file. It ends with the process that started it. */
export type RunningRedis = {
  readonly host: string;
  readonly port: number;
  /** `redis://[:password@]host:port/0`; replace the last number to use another database. */
  readonly url: string;
  /** Where it runs: in a container of the Docker engine, or as a child process. */
  readonly kind: 'container' | 'process';
  /**
   * Kills the server with SIGKILL: connections break at once, and the port refuses new ones. `restart` starts it again.
   */
  kill(): Promise<void>;
  /**
   * Starts the server again on the same port, after `kill` or while it runs. Its data is what the append-only file
   * holds, if there is one.
   */
  restart(): Promise<void>;
  /** Ends the server and deletes its data. Calling it twice is harmless. */
  stop(): Promise<void>;
};
