import { pythonSources } from '#operator/desired/runtimes/python-sources.ts';

/** The `define` of esbuild that puts the launcher into a bundle, which has no folder `python/` beside it. */
export const embeddedPython = { BUNDLED_PYTHON_SOURCES: JSON.stringify(pythonSources()) };
