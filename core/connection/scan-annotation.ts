/**
 * Set to `"true"` on a connection Secret whose account lacks SCAN on purpose, it turns off the warning about that. It is
 * no key of the Secret, because earlier releases refuse keys that they do not know.
 */
export const ignoreScanDeniedAnnotation = 'arpeggio.dev/ignore-scan-denied';
