/** Keeps the first `characters` UTF-16 code units of a string, or one fewer to avoid splitting a surrogate pair. */
export function truncateText(text: string, characters: number): string {
  if (text.length <= characters) return text;
  const last = text.charCodeAt(characters - 1);
  const isHalf = last >= 0xd800 && last <= 0xdbff;
  return text.slice(0, isHalf ? characters - 1 : characters);
}

/** Keeps the last `characters` UTF-16 code units of a string, or one fewer to avoid splitting a surrogate pair. */
export function truncateStart(text: string, characters: number): string {
  if (text.length <= characters) return text;
  const first = text.charCodeAt(text.length - characters);
  const isHalf = first >= 0xdc00 && first <= 0xdfff;
  return text.slice(text.length - characters + (isHalf ? 1 : 0));
}

/** Like `truncateText`, with an ellipsis after a text that was cut. */
export function shorten(text: string, characters: number): string {
  return text.length <= characters ? text : `${truncateText(text, characters)}…`;
}
