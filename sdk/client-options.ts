// The options of `new Client()`. They select how it sends: through the broker, like a Celery client, or by creating
// Workflows through the Kubernetes API.

/** Sends through the broker. The keys are those of the connection Secret, and any of its keys may be given. */
export interface BrokerOptions {
  /** The broker's URL: `redis://`, `rediss://`, `sentinel://`, `amqp://` or `amqps://`. */
  readonly broker: string | undefined;
  /** The URL of the Redis that stores results. */
  readonly results: string | undefined;
  /** The name in the broker of the TaskQueue with `canvases`. Default: `workflows`. */
  readonly canvasQueue?: string | undefined;
  readonly kubernetes?: undefined;
  readonly [keyOfConnection: string]: string | undefined;
}

/** Sends through the Kubernetes API. The defaults are those of kubectl, and in a pod those of its ServiceAccount. */
export interface KubernetesOptions {
  readonly kubernetes: {
    readonly namespace?: string | undefined;
    /** The path of a kubeconfig. */
    readonly kubeconfig?: string | undefined;
    readonly context?: string | undefined;
    /** `false` sends without the data API. The role `view` then reads arguments and results. Default: `true`. */
    readonly seal?: boolean | undefined;
  };
}

export type ClientOptions = BrokerOptions | KubernetesOptions;
