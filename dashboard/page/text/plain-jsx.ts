// The dashboard's JSX runtime, which `scripts/page-bundle.ts` substitutes for React's. Names, errors and logs are
// untrusted, and a single Unicode control character can reverse the rest of a line. So all rendered text is sanitised
// by `plainText`, while the data itself stays unchanged.
import type { ElementType, Key, ReactElement } from 'react';
import * as runtime from 'react/jsx-runtime';
import { plainText } from '#core/base/plain-text.ts';


export const { Fragment } = runtime;

type Props = Readonly<Record<string, unknown>>;
type Make = (type: ElementType, props: Props, key?: Key) => ReactElement;

function plain(child: unknown): unknown {
  if (typeof child === 'string') return plainText(child);
  return Array.isArray(child) ? child.map(plain) : child;
}

function plainly(make: Make): Make {
  return (type, props, key) => {
    if (typeof type !== 'string' && type !== Fragment) return make(type, props, key);
    const shown = { ...props };
    for (const name of ['children', 'title']) if (name in shown) shown[name] = plain(shown[name]);
    return make(type, shown, key);
  };
}

export const jsx = plainly(runtime.jsx);
export const jsxs = plainly(runtime.jsxs);
