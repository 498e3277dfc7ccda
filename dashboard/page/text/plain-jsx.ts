// The dashboard's JSX runtime, which `scripts/page-bundle.ts` substitutes for React's. Names, errors and logs are
// untrusted, and a single Unicode control character can reverse the rest of a line. So all rendered text is sanitised
// by `plainText`, while the data itself stays unchanged.
import type { ElementType, Key, ReactElement } from 'react';
import * as runtime from 'react/jsx-runtime';
import { plainText } from '#core/base/plain-text.ts';

export const { Fragment } = runtime;

type Props = Readonly<Record<string, unknown>>;
type JsxFactory = (type: ElementType, props: Props, key?: Key) => ReactElement;

function sanitise(child: unknown): unknown {
  if (typeof child === 'string') return plainText(child);
  return Array.isArray(child) ? child.map(sanitise) : child;
}

function withSanitisedText(factory: JsxFactory): JsxFactory {
  return (type, props, key) => {
    if (typeof type !== 'string' && type !== Fragment) return factory(type, props, key);
    const sanitised = { ...props };
    for (const name of ['children', 'title']) if (name in sanitised) sanitised[name] = sanitise(sanitised[name]);
    return factory(type, sanitised, key);
  };
}

export const jsx = withSanitisedText(runtime.jsx);
export const jsxs = withSanitisedText(runtime.jsxs);
