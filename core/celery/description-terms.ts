/** How `kubectl arpeggio init` has the launcher describe an app, and finds the answer in the pod's log. */
export const descriptionTerms = {
  /** The first option of the launcher. The name of the app follows. */
  option: '--describe',
  /** A line that shows that Python runs, so the image's ENTRYPOINT has handed over. */
  begun: 'arpeggio: importing the app',
  /** Begins the line with the JSON. */
  mark: 'arpeggio: the app is ',
} as const;
