// Supports kubeconfig users with the auth-provider `oidc`: uses their stored ID token, and has kubectl refresh it when
// it has expired.
import { errorText } from '#core/base/error-text.ts';
import { KubeconfigError } from './kubeconfig-error.ts';
import type { UserEntry } from './kubeconfig-file.ts';
import { runLoginProgram, type Login, type LoginContext } from './login.ts';

/** kubectl renews a token this long before it expires. */
const expiryMarginMs = 10_000;

/**
 * Returns the user's `id-token`. Refreshing is left to kubectl, which also saves the new refresh token in the
 * kubeconfig. A provider may accept each refresh token only once, so refreshing here could log kubectl out.
 */
export async function oidcLogin(
  readUser: () => UserEntry,
  kubectlArguments: readonly string[],
  context: LoginContext,
): Promise<Login> {
  const stored = storedLogin(readUser());
  if (stored.expiresAtMs > Date.now()) return stored;
  const expired = 'the id-token of the kubeconfig has expired';
  await runLoginProgram('kubectl', ['get', '--raw=/version', ...kubectlArguments], context).catch((error: unknown) => {
    throw new KubeconfigError(`${expired}, and kubectl is needed to renew it: ${errorText(error)}`);
  });
  const renewed = storedLogin(readUser());
  if (renewed.token === stored.token)
    throw new KubeconfigError(`${expired}, and kubectl did not renew it; log in again`);
  return renewed;
}

function storedLogin(user: UserEntry): Login {
  const token = user['auth-provider']?.config?.['id-token'] ?? '';
  const claims = Buffer.from(token.split('.')[1] ?? '', 'base64url').toString();
  try {
    return { token, expiresAtMs: (JSON.parse(claims) as { readonly exp: number }).exp * 1_000 - expiryMarginMs };
  } catch {
    return { token, expiresAtMs: 0 };
  }
}
