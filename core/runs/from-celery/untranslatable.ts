/**
 * Thrown for a part of a Celery canvas that a Workflow cannot express. The message has the path of that part and says
 * how to fix it.
 */
export class Untranslatable extends Error {
  override readonly name = 'Untranslatable';

  constructor(path: string, message: string) {
    super(`${path} ${message}`);
  }
}
