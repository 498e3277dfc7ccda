const leaked: Buffer[] = [];

export async function leak(mebibytes: number): Promise<void> {
  leaked.push(Buffer.alloc(mebibytes * 2 ** 20, 1));
  await new Promise((resolve) => setTimeout(resolve, 100));
}
