/**
 * The path of the browser that tests use: Chromium's headless shell. The full browser renders its own toolbars as pages
 * in each window, which doubles the CPU time of a test.
 */
export const chromiumProgram = process.env['ARPEGGIO_CHROMIUM'] ?? '/usr/bin/chromium-headless-shell';
