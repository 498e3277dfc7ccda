// Tasks that call the local API of `throttle.test.ts`, and of the benchmark row `throttle`.
import { current, task, TooManyRequests } from 'arpeggio';

class HTTPError extends Error {
  readonly response: Response;

  constructor(response: Response) {
    super(response.statusText);
    this.response = response;
  }
}

async function request(url: string): Promise<string> {
  const response = await fetch(url);
  const text = await response.text();
  if (!response.ok) throw new HTTPError(response);
  return text;
}

export const ask = (url: string, _tenant?: string): Promise<string> => request(url);

export const ask_with_retries = task({ autoretryFor: [Error], defaultRetryDelay: 0 }, async (url: string) => {
  await request(url);
  return current().request.retries;
});

export const ask_explicitly = (url: string): Promise<string> =>
  request(url).catch(() => {
    throw new TooManyRequests('busy', { retryAfter: 1 });
  });

export const ask_many = task({ batchSize: 4, batchWait: 0.2 }, async (urls: string[]) => {
  await request(`${urls[0]}&size=${urls.length}`);
  return urls.map(() => 'ok');
});
