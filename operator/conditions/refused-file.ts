/** How Python and Node report a file that they may not use. */
const refused = /\[Errno (?:13|30)\] [^:]+: '|\b(?:EACCES|EROFS): /;

/** The way out for a worker whose last words name such a file. Many images were only ever run as root. */
export function wayOutOfRefusedFile(said: string, runtime: string | undefined): string | undefined {
  if (!refused.test(said)) return undefined;
  const volume = 'add an emptyDir to spec.volumes at a folder that holds no code';
  return runtime === 'Celery'
    ? `Pools never run as root: end the Dockerfile with "RUN chgrp -R 0 FOLDER && chmod -R g=u FOLDER", or ${volume}`
    : `The worker is not root, and cannot write to its image: let everybody read the files, and write to /tmp or ${volume}`;
}
