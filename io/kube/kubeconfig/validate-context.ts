// Validates the cluster and user of the selected kubeconfig context by kubectl's rules, and throws `KubeconfigError`
// for the first violation.
import type { SelectedContext } from './choose-context.ts';
import { KubeconfigError } from './kubeconfig-error.ts';
import type { ClusterEntry, ExecEntry, UserEntry } from './kubeconfig-file.ts';

const v1 = 'client.authentication.k8s.io/v1';
const v1beta1 = 'client.authentication.k8s.io/v1beta1';
const modes = ['Never', 'IfAvailable', 'Always'];

/** Whether a rule is violated, and the message if it is. */
type Check = readonly [boolean, string];

/** Only the selected cluster and user are validated: other entries may be broken. */
export function validateContext({ cluster, clusterName, user, userName }: SelectedContext, isTls: boolean): void {
  throwFirstViolation(`cluster "${clusterName}"`, clusterChecks(cluster, isTls));
  throwFirstViolation(`user "${userName}"`, [
    ...userChecks(user),
    ...execChecks(user.exec),
    ...(isTls ? loginChecks(user) : []),
  ]);
}

function throwFirstViolation(subject: string, checks: readonly Check[]): void {
  const found = checks.find(([isWrong]) => isWrong);
  if (found !== undefined) throw new KubeconfigError(`${subject} of the kubeconfig ${found[1]}`);
}

function has<Entry extends object>(entry: Entry, ...fields: readonly (keyof Entry)[]): boolean {
  return fields.some((field) => entry[field] !== undefined);
}

function mutuallyExclusive<Entry extends object>(
  entry: Entry,
  one: keyof Entry & string,
  other: keyof Entry & string,
): Check {
  return [has(entry, one) && has(entry, other), `has both ${one} and ${other}; remove one of them`];
}

function clusterChecks(cluster: ClusterEntry, isTls: boolean): Check[] {
  const proxy = cluster['proxy-url'];
  const isProxy = proxy === undefined || (/^(https?|socks5):\/\//i.test(proxy) && URL.canParse(proxy));
  const authorities = ['certificate-authority', 'certificate-authority-data'] as const;
  return [
    mutuallyExclusive(cluster, ...authorities),
    ...(isTls ? authorities.map((field) => mutuallyExclusive(cluster, field, 'insecure-skip-tls-verify')) : []),
    // The message omits the value, which may contain a password.
    [!isProxy, 'has a proxy-url that is not a URL with http://, https:// or socks5://'],
  ];
}

function userChecks(user: UserEntry): Check[] {
  const hasCertificate = has(user, 'client-certificate', 'client-certificate-data');
  const hasExtra = Object.keys(user['as-user-extra'] ?? {}).length > 0;
  return [
    mutuallyExclusive(user, 'token', 'username'),
    mutuallyExclusive(user, 'token', 'password'),
    mutuallyExclusive(user, 'exec', 'auth-provider'),
    ...(hasCertificate
      ? [
          mutuallyExclusive(user, 'client-certificate', 'client-certificate-data'),
          mutuallyExclusive(user, 'client-key', 'client-key-data'),
        ]
      : []),
    [
      hasCertificate && !has(user, 'client-key', 'client-key-data'),
      'has a client certificate, and needs client-key too',
    ],
    [
      (has(user, 'as-uid', 'as-groups') || hasExtra) && !has(user, 'as'),
      'impersonates a uid, groups or extras, but no user; add the field as, or pass --as',
    ],
  ];
}

function execChecks(exec: ExecEntry | undefined): Check[] {
  if (exec === undefined) return [];
  const { apiVersion = '', interactiveMode = apiVersion === v1beta1 ? 'IfAvailable' : '' } = exec;
  return [
    [exec.command === undefined, 'needs exec.command'],
    [![v1, v1beta1].includes(apiVersion), `has exec.apiVersion "${apiVersion}"; write ${v1} or ${v1beta1}`],
    [!modes.includes(interactiveMode), `has exec.interactiveMode "${interactiveMode}"; write ${modes.join(' or ')}`],
    [(exec.env ?? []).some(({ name }) => name === undefined), 'has an entry of exec.env without a name'],
  ];
}

function loginChecks(user: UserEntry): Check[] {
  const provider = user['auth-provider']?.name ?? 'oidc';
  const ways = ['token', 'tokenFile', 'username', 'client-certificate', 'client-certificate-data'] as const;
  return [
    mutuallyExclusive(user, 'tokenFile', 'username'),
    [
      provider !== 'oidc',
      `has the auth-provider ${provider}, which kubectl no longer supports; use a credential plugin (exec)`,
    ],
    // kubectl prompts for a user name and password here, which no API server accepts any more.
    [
      !has(user, ...ways, 'exec', 'auth-provider'),
      'is missing or has no credentials; log in, or pass --user or --token',
    ],
  ];
}
