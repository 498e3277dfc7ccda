// Recognizes a worker that crashed on a "permission denied" or "read-only file system" error, and provides advice for
// the pool's `Ready` condition.

/** Matches the messages of Python and Node for EACCES and EROFS. */
const permissionErrorPattern = /\[Errno (?:13|30)\] [^:]+: '|\b(?:EACCES|EROFS): /;

/** Returns advice if a worker's last output contains such an error. Many images have only ever been run as root. */
export function adviceForPermissionError(lastOutput: string, runtime: string | undefined): string | undefined {
  if (!permissionErrorPattern.test(lastOutput)) return undefined;
  const volume = 'add an emptyDir to spec.volumes at a folder that holds no code';
  return runtime === 'Celery'
    ? `Pools never run as root: end the Dockerfile with "RUN chgrp -R 0 FOLDER && chmod -R g=u FOLDER", or ${volume}`
    : 'The worker does not run as root, and cannot write to its image: make the files readable for all users, ' +
        `and write to /tmp or ${volume}`;
}
