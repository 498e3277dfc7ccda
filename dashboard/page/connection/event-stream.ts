/** An incremental parser for Server-Sent Events. It returns the data of each event, and ignores comments. */
export class EventStreamReader {
  #partialLine = '';
  #data: string[] = [];

  /** Consumes the next chunk of text, and returns the data of each event that the chunk completes. */
  push(text: string): readonly string[] {
    const lines = (this.#partialLine + text).split(/\r\n|\n|\r(?!$)/);
    this.#partialLine = lines.pop() ?? '';
    return lines.flatMap((line) => this.#parseLine(line));
  }

  #parseLine(line: string): readonly string[] {
    if (line === '') {
      if (this.#data.length === 0) return [];
      const event = this.#data.join('\n');
      this.#data = [];
      return [event];
    }
    if (line.startsWith('data:')) this.#data.push(line.slice(line.startsWith('data: ') ? 6 : 5));
    return [];
  }
}
