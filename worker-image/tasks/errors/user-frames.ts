// Trims a task's stack trace to the frames of the user's code.

/** The frame of the function in which `runTask` calls the user's function. */
const calledByWorker = /^\s*at calledByWorker\b/;

/** From the call of the task on, the frames of a stack are the worker's own. */
export function userFramesOf(frames: readonly string[]): readonly string[] {
  const call = frames.findIndex((frame) => calledByWorker.test(frame));
  return call === -1 ? frames : frames.slice(0, call);
}
