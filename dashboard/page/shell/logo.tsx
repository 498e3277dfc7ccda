/** The Arpeggio logo as inline SVG: the rising notes of a broken chord. */
export function Logo() {
  return (
    <svg className="brand-mark" viewBox="0 0 32 32" width="28" height="28" aria-hidden="true">
      <rect width="32" height="32" rx="8" />
      <circle cx="7.5" cy="23" r="2.6" />
      <circle cx="13.2" cy="18" r="2.6" />
      <circle cx="18.9" cy="13" r="2.6" />
      <circle cx="24.6" cy="8" r="2.6" />
    </svg>
  );
}
