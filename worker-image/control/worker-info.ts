type Fields = Readonly<Record<string, unknown>>;

/**
 * The static information that a worker reports to `celery inspect`: its version, settings and broker. It contains no
 * password.
 */
export interface WorkerInfo {
  readonly version: string;
  /** This worker's configuration, under the names of Celery's settings. */
  readonly conf: Fields;
  /** Further Celery settings, with the values that describe how this worker always behaves. */
  readonly defaults: Fields;
  /** The broker, in the form in which kombu describes a connection. */
  readonly broker: object;
}
