// Recognizes credentials in commands and variables by their names and forms, so that no output shows one.

const secretWord = String.raw`(?:pass(?:word|wd|phrase)?|pwd?|secret|token|key|credentials?|dsn|salt|auth|authorization)`;
const secretName = new RegExp(String.raw`${secretWord}s?(?![a-z])|webhook`, 'i');
const harmlessName =
  /[_-](file|path|dir|name|prefix|type|enabled|host|port|seconds|minutes|days|timeout|lifetime|ttl|length)$/i;
/** Each matches only the credential: in a URL, after a name or an option, or a private key. A reference is none. */
const credentials = new RegExp(
  [
    String.raw`(?<=://[^\s/:@]*:)(?!\$[({]?\w+[)}]?@)[^\s@]\S*(?=@)|(?<=https?://)[\w-]{16,}(?=@)`,
    String.raw`(?<=(?:${secretWord}["']?(?:=|: ?)|--[\w.-]*${secretWord} |Bearer |-cli .*-a |mysql.* -p))(?:"[^"$][^"]*"|'[^']+'|(?!\d+/|true\b|false\b)[^\s"'$/]\S*)`,
    String.raw`PRIVATE KEY-----[^]*`,
  ].join('|'),
  'gi',
);

export function redacted(text: string): string {
  return text.replaceAll(credentials, '***');
}

/** `name` is that of a variable, or the option before the value. */
export function isCredential(name: string, value: string): boolean {
  if (redacted(value) !== value) return true;
  return (
    secretName.test(name) &&
    !harmlessName.test(name) &&
    !/^(|[Tt]rue|[Ff]alse|\d|\$\(\w+\)|(\/[a-z_.-]+){2,})$/.test(value)
  );
}
