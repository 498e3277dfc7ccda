/**
 * The URL of the script that task threads and processes run. It is next to this file, both in the sources and in the
 * bundle.
 */
export const taskThreadUrl = new URL(
  import.meta.url.endsWith('.ts') ? './task-thread.ts' : './task-thread.mjs',
  import.meta.url,
);
