import { hrefWithQuery, type Route } from '../address/routes.ts';

interface ChoiceChipsProps {
  readonly label: string;
  readonly route: Route;
  /** The name of the query parameter. */
  readonly name: string;
  readonly choices: readonly (readonly [value: string, words: string])[];
  readonly chosen: string;
}

/**
 * A row of chips that selects one of a few values. Each chip is a link, so the selection is stored in the URL's query.
 */
export function ChoiceChips({ label, route, name, choices, chosen }: ChoiceChipsProps) {
  return (
    <nav className="chips choices" aria-label={label}>
      {choices.map(([value, text]) => (
        <a
          key={value}
          className="chip"
          href={hrefWithQuery(route, { [name]: value })}
          aria-current={value === chosen ? 'true' : undefined}
        >
          {text}
        </a>
      ))}
    </nav>
  );
}
