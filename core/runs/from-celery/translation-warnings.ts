/**
 * Collects warnings about what a translation from Celery omitted or found ambiguous. Only the first warning of each
 * kind is kept.
 */
export class TranslationWarnings {
  readonly #byKind = new Map<string, string>();

  add(kind: string, message: string): void {
    if (!this.#byKind.has(kind)) this.#byKind.set(kind, message);
  }

  get messages(): readonly string[] {
    return [...this.#byKind.values()];
  }
}
