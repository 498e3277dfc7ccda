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
  return blocks.flatMap((text) => (text.startsWith('$ ') ? promptedCommandsIn(text) : [text.trimEnd()]));
}

function promptedCommandsIn(block: string): string[] {
  const commands: string[] = [];
  let isContinued = false;
  let heredocEnd: string | undefined;
  for (const line of block.split('\n')) {
    if (isContinued || heredocEnd !== undefined) commands.push(`${commands.pop() ?? ''}\n${line}`);
    else if (line.startsWith('$ ')) commands.push(line.slice(2));
    else continue;
    if (line === heredocEnd) heredocEnd = undefined;
    else heredocEnd ??= /<<(\w+)/.exec(line)?.[1];
    isContinued = line.endsWith('\\');
  }
  return commands;
}
