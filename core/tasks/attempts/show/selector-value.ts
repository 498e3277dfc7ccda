// Escapes a value, such as a task name, for use in a label or field selector of a request to the data API.

/** A selector cannot contain whitespace or any of `,=!()`, so these are percent-encoded as in a URL. */
export function escapeSelectorValue(text: string): string {
  return text.replaceAll(/[\s,=!()%\\]/g, (each) => encodeURIComponent(each).replace(/[!()]/, percentEncode));
}

function percentEncode(character: string): string {
  return `%${character.charCodeAt(0).toString(16)}`;
}
