// The search syntax of lists of runs, shared by the dashboard and `kubectl arpeggio get --search`: every word must
// occur, in any case, and a word with a leading minus must not.

/** Returns a test for the lower-case text of a run. */
export function searchMatcherOf(searchText: string): (text: string) => boolean {
  const tests = searchText
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '' && word !== '-')
    .map((word) => (word.startsWith('-') ? { word: word.slice(1), isWanted: false } : { word, isWanted: true }));
  return (text) => tests.every(({ word, isWanted }) => text.includes(word) === isWanted);
}

/** Characters that a value in a field selector cannot contain. */
const reservedCharacters = /[,=!()\\]+/;

/** Returns the field selectors for the data API. They can match too many runs, so the caller filters again. */
export function textSelectorsOf(searchText: string): readonly string[] {
  return searchText
    .split(/\s+/)
    .filter((word) => !word.startsWith('-'))
    .flatMap((word) => word.split(reservedCharacters))
    .flatMap((piece) => (piece === '' ? [] : [`text=${piece}`]));
}
