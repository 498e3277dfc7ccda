// Keeps the second click of a double click from reaching whatever the first one has put under the pointer: the button of
// a dialog, the page behind that dialog, the next row of a list, or the opposite of a toggle. A click at another place
// is deliberate, and is never ignored.

/** A little longer than the default double-click time of Windows and macOS. */
const GUARD_MS = 600;
/** How far the pointer may slip during a double click. A finger is lifted in between, and lands less precisely. */
const MAX_SLIP_PIXELS = { mouse: 16, touch: 100 };

let timer: ReturnType<typeof setTimeout> | undefined;
/** The end of the last click. Undefined once the pointer has left its place. */
let lastClick: PointerEvent | undefined;

/** Follows the pointer, and guards every form. Call it once. */
export function installClickGuard(): void {
  document.addEventListener('pointerup', (event) => (lastClick = event), { capture: true });
  document.addEventListener('pointermove', endGuardIfMoved, { capture: true });
  // A finger arrives without a pointermove event.
  document.addEventListener('pointerdown', endGuardIfMoved, { capture: true });
  document.addEventListener('submit', guardAgainstSecondClick);
}

/** Makes the page's buttons and links ignore the pointer for a moment, while it stays where it last clicked. */
export function guardAgainstSecondClick(): void {
  if (lastClick === undefined) return;
  document.body.classList.add('click-guard');
  clearTimeout(timer);
  timer = setTimeout(endGuard, GUARD_MS);
}

function endGuardIfMoved({ clientX, clientY, pointerType }: PointerEvent): void {
  if (lastClick === undefined) return;
  const maxSlip = MAX_SLIP_PIXELS[pointerType === 'mouse' ? 'mouse' : 'touch'];
  if (Math.hypot(clientX - lastClick.clientX, clientY - lastClick.clientY) <= maxSlip) return;
  lastClick = undefined;
  endGuard();
}

function endGuard(): void {
  document.body.classList.remove('click-guard');
}
