import { pythonSources } from '#operator/desired/runtimes/python-sources.ts';
import { localSources } from '../cli/local/python/local-sources.ts';

/**
 * The `define` of esbuild that puts our Python into a bundle, which has no folder `python/` beside it. The values are string
 * literals, which esbuild writes only where they are used. It would put objects into every bundle, and evaluate them at its start.
 */
export const embeddedPython = {
  BUNDLED_PYTHON_SOURCES: JSON.stringify(JSON.stringify(pythonSources())),
  BUNDLED_LOCAL_SOURCES: JSON.stringify(JSON.stringify(localSources())),
};
