// Escapes the names of the data API's objects, which are often task ids and may contain anything. Kubernetes decodes a
// URL's path before it splits it, so a slash in a name needs this second layer of encoding.

export function escapeName(name: string): string {
  return name.replaceAll(/[/\\%]/g, encodeURIComponent);
}

export function unescapeName(name: string): string {
  return name.replaceAll(/%(2F|5C|25)/g, decodeURIComponent);
}
