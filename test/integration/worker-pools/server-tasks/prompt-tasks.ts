// The tasks of `prompts.py` in TypeScript.
import { current, task } from 'arpeggio';

export async function ask(prompt: string): Promise<string> {
  const response = await fetch(`http://127.0.0.1:${process.env['SERVER_PORT']}/${prompt}`);
  if (!response.ok) throw new Error(`HTTP Error ${response.status}`);
  return response.text();
}

export const ask_retrying = task(
  { autoretryFor: [Error], defaultRetryDelay: 0 },
  async (prompt: string) => `${await ask(prompt)} after ${current().request.retries} retries`,
);
