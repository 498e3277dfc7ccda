/** Shows a name, and truncates its start if it is too long, because the names of pods differ at the end. */
export function TruncateStart({ name }: { readonly name: string }) {
  return (
    <span className="clip end-kept">
      <bdi>{name}</bdi>
    </span>
  );
}
