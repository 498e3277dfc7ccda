// Validates the `ssl_*` options in Celery-style URLs. Arpeggio always verifies the server's certificate, so it accepts
// only the options that ask for exactly that.

/**
 * The options, with their values, that ask for what a TLS connection does anyway. For a client, Python's `optional` is
 * the same as `required`.
 */
const redundantOptions: Readonly<Record<string, RegExp>> = {
  ssl_cert_reqs: /^(cert_)?(required|optional)$/i,
  ssl_check_hostname: /^true$/i,
};

export function isTlsOption(name: string): boolean {
  return name.startsWith('ssl_');
}

/**
 * Returns why the `ssl_` options of a URL are not supported, as a clause without a subject. Undefined if they change
 * nothing. `tlsScheme` is the scheme that the URL needs for them.
 */
export function validateTlsOptions(url: URL, tlsScheme: string): string | undefined {
  const options = [...url.searchParams].filter(([name]) => isTlsOption(name));
  if (options.length === 0) return undefined;
  if (url.protocol !== `${tlsScheme}:`)
    return `has TLS options, but its scheme does not use TLS; write ${tlsScheme}://`;
  const [name] = options.find(([each, value]) => redundantOptions[each]?.test(value) !== true) ?? [];
  if (name === undefined) return undefined;
  const trust = "put the server's CA certificate in the key ca.crt";
  if (name in redundantOptions)
    return `has ${name} with a value that disables verification of the server; remove it, and ${trust}`;
  if (name === 'ssl_ca_certs') return `has ssl_ca_certs, a file that the operator cannot read; remove it, and ${trust}`;
  return 'has an unsupported ssl_ option; only ssl_cert_reqs=required and ssl_check_hostname=true are supported';
}
