/**
 * Chromium without its windows. The whole browser makes pages for its own bars in each window, which doubles the
 * processor time of a test.
 */
export const chromiumProgram = process.env['ARPEGGIO_CHROMIUM'] ?? '/usr/bin/chromium-headless-shell';
