const warning = /\b299 \S+ ("(?:[^"\\]|\\.)*")/g;

/**
 * Extracts the messages from an HTTP `Warning` header, which the Kubernetes API uses to report an incomplete response.
 */
export function parseWarningHeader(header: string | readonly string[] | undefined): readonly string[] {
  const text = [header ?? []].flat().join(', ');
  return [...text.matchAll(warning)].map(([, quoted = '']) => unquoted(quoted));
}

function unquoted(quoted: string): string {
  try {
    return String(JSON.parse(quoted));
  } catch {
    return quoted.slice(1, -1);
  }
}
