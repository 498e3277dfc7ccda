// Removes comments and docstrings from the launcher's modules. Python keeps several copies of its arguments, at four
// bytes a character, so each character of the packed launcher costs every Celery pod about 13 bytes of memory.

/** A comment, or a string literal as Python 3.7 reads it. Strings are matched so that a `#` in them stays. */
const COMMENT_OR_STRING = / *#.*|("""|'''|"|')(?:\\[^]|[^\\])*?\1/g;

/**
 * Returns the source with the same code at the same lines and columns, so that tracebacks match the repository. A
 * docstring becomes an empty string, because it may be the whole body of a class or a function.
 */
export function withoutComments(source: string): string {
  return source.replaceAll(COMMENT_OR_STRING, (text: string, quote: string | undefined, at: number) => {
    if (quote === undefined) return '';
    const isDocstring = quote === '"""' && beginsBody(source.slice(0, at)) && source[at + text.length] === '\n';
    return isDocstring ? `''${text.replaceAll(/[^\n]/g, '')}` : text;
  });
}

/** Whether the text that follows is the first of a module, or of the lines after a colon. */
function beginsBody(before: string): boolean {
  const code = before.trimEnd();
  return code === '' || (code.endsWith(':') && before.includes('\n', code.length));
}
