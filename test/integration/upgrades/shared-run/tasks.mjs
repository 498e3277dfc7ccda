export function increment(value) {
  console.log(`ran step ${value}.`);
  return value + 1;
}
