// Lets Redis and RabbitMQ clients pick up rotated credentials: when a connection is rejected, they read the connection
// Secret again.
import { firstErrorText } from './server-failure.ts';

const authErrorPattern =
  /WRONGPASS|NOAUTH|invalid (username-)?password|refuses the user name|ACCESS[-_]REFUSED|certificate/i;

/** Whether a connection failed because of its password or the server's certificate. A newer Secret may fix both. */
export function isCredentialError(error: unknown): boolean {
  return authErrorPattern.test(firstErrorText(error));
}

/** Reloads the credentials and the CA. Returns undefined if they cannot be read, or are now for another server. */
export type ReloadCredentials<Address> = () =>
  | { readonly address: Address; readonly ca: string | undefined }
  | undefined;
