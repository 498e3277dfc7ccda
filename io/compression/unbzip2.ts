import bunzip from 'seek-bzip';

const initialBufferBytes = 16 * 1024;

/** Decompresses bzip2, one of the compressions that Celery offers. Throws if the output exceeds `maxOutputLength`. */
export function unbzip2(bytes: Buffer, { maxOutputLength }: { readonly maxOutputLength: number }): Buffer {
  let read = 0;
  let written = 0;
  let output = Buffer.alloc(initialBufferBytes);
  const readByte = (): number => {
    const byte = bytes[read];
    if (byte === undefined) throw new RangeError('the compressed data ends too early');
    read += 1;
    return byte;
  };
  const writeByte = (byte: number): void => {
    if (written === maxOutputLength) throw new RangeError(`the data is larger than ${maxOutputLength} bytes`);
    if (written === output.length) output = Buffer.concat([output], written * 2);
    output[written] = byte;
    written += 1;
  };
  bunzip.decode(Object.assign(new bunzip.Stream(), { readByte }), { writeByte });
  return output.subarray(0, written);
}
