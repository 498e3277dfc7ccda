export function square(n: number): number {
  return n * n;
}

export function text(size: number): string {
  return 'x'.repeat(size);
}
