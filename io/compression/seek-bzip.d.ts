/** Types for the parts of the bzip2 decoder `seek-bzip` that we use. The package ships none. */
declare module 'seek-bzip' {
  const bunzip: {
    /** A base for `input`. */
    readonly Stream: new () => object;
    /** Calls `readByte` and `writeByte` for each byte. Throws if the data is broken. */
    decode(input: { readByte(): number }, output: { writeByte(byte: number): void }): void;
  };
  export = bunzip;
}
