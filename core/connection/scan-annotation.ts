/**
 * Annotation for a connection Secret. With the value `"true"`, it turns off the warning that the Redis account may not
 * run SCAN. It is not a key of the Secret, because earlier releases reject unknown keys.
 */
export const ignoreScanDeniedAnnotation = 'arpeggio.dev/ignore-scan-denied';
