/**
 * The option and the log lines by which `kubectl arpeggio init` asks the launcher (Arpeggio's Python program in a
 * Celery pod) to describe a Celery app, and finds the description in the pod's log.
 */
export const describeAppProtocol = {
  /** The first option of the launcher. The name of the app follows. */
  option: '--describe',
  /** A log line that proves that Python is running, and so that the image's ENTRYPOINT has run the command. */
  begun: 'arpeggio: importing the app',
  /** The prefix of the log line that contains the description as JSON. */
  mark: 'arpeggio: the app is ',
} as const;
