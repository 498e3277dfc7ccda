import { pythonSources } from '#operator/desired/runtimes/python-sources.ts';
import { localSources } from '../cli/local/python/local-sources.ts';

/**
 * The esbuild `define` values that embed Arpeggio's Python sources in a bundle, which has no `python/` folder next to
 * it. They are string literals, which esbuild inlines only where they are used. It would put objects into every bundle
 * and evaluate them at startup.
 */
export const embeddedPython = {
  BUNDLED_PYTHON_SOURCES: JSON.stringify(JSON.stringify(pythonSources())),
  BUNDLED_LOCAL_SOURCES: JSON.stringify(JSON.stringify(localSources())),
};
