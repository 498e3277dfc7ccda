// Lets Redis and RabbitMQ clients pick up rotated credentials: when a connection is rejected, they read the connection
// Secret again.
import { firstErrorText } from './server-failure.ts';

const refusals = /WRONGPASS|NOAUTH|invalid (username-)?password|refuses the user name|ACCESS[-_]REFUSED|certificate/i;

/** Whether a connection failed because of its password or the server's certificate. A newer Secret may fix both. */
export function isAccountRefused(error: unknown): boolean {
  return refusals.test(firstErrorText(error));
}

/** Reloads the credentials and the CA. Returns undefined if they cannot be read, or are now for another server. */
export type ReadAgain<Address> = () => { readonly address: Address; readonly ca: string | undefined } | undefined;
