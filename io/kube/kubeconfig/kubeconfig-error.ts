import { ConfigError } from '../../process/environment.ts';

/** The kubeconfig is unusable, or its credential plugin has failed. The message is meant for the user. */
export class KubeconfigError extends ConfigError {}
