/** What the operator and the launcher of Celery workers (`python/arpeggio_launcher`) agree on, beside keys and headers. */

/**
 * The first line of the launcher's command. Raise the number when the operator no longer works with launchers of the
 * number before: an upgrade then replaces all Celery pods at once. Otherwise pods that work keep the launcher they have.
 */
export const launcherProtocol = '# Arpeggio launcher, protocol 1\n';

/** Says the same at the end of a launcher's command that has no white space. */
export const compactLauncherProtocol = launcherProtocol.trim().replaceAll(' ', '_');

/** The launcher's exit code when the image cannot run. Its termination message then begins with the reason. */
export const unfitExitCode = 78;

/** The releases of Celery with which the launcher is tested. It refuses older ones, and tries newer ones. */
export const celeryReleases = { oldest: '5.2', newest: '5.7' } as const;
