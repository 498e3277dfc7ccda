import { setFlagsFromString } from 'node:v8';

let isTight = false;

/**
 * V8 lets its heap grow to four times what is in use before it collects, and keeps that memory. A tight heap grows by a fifth.
 * That costs more collections, so it is only for times when much is kept that seldom changes.
 */
export function keepHeapTight(isWanted: boolean): void {
  if (isWanted !== isTight) setFlagsFromString(`--heap-growing-percent=${isWanted ? 20 : 0}`);
  isTight = isWanted;
}
