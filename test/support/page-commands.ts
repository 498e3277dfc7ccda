// Extracts the shell commands from a Markdown page of the manual, so that tests can run exactly what the page
// documents.

/**
 * Returns the commands in the page's code blocks, in order. In a block that also shows output, a command begins with `$
 * `, and continues after a `\` and to the end of its here-document. Blocks that name a language are ignored.
 */
export function commandsIn(page: string): readonly string[] {
  const blocks = [...page.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].flatMap(([, language, text = '']) =>
    language === '' ? [text] : [],
  );
  return blocks.flatMap((text) => (text.startsWith('$ ') ? promptedIn(text) : [text.trimEnd()]));
}

function promptedIn(block: string): string[] {
  const commands: string[] = [];
  let goesOn = false;
  let end: string | undefined;
  for (const line of block.split('\n')) {
    if (goesOn || end !== undefined) commands.push(`${commands.pop() ?? ''}\n${line}`);
    else if (line.startsWith('$ ')) commands.push(line.slice(2));
    else continue;
    if (line === end) end = undefined;
    else end ??= /<<(\w+)/.exec(line)?.[1];
    goesOn = line.endsWith('\\');
  }
  return commands;
}
