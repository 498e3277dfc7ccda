import { ConfigError } from '../../process/environment.ts';

/** The kubeconfig cannot be used, or the login that it names has failed. The message is a sentence for its owner. */
export class KubeconfigError extends ConfigError {}
