// Finds objects whose contents JSON does not see, such as a promise or an instance with private fields. They would
// arrive empty or incomplete, so `encodeValue` refuses them.
import { Stream } from 'node:stream';
import { types } from 'node:util';

/** What the object is, what would be lost, and what to do instead. Undefined if JSON sees its contents. */
export function lossOf(value: object): string | undefined {
  if (Object.getPrototypeOf(value) === Object.prototype) return hasData(value) ? undefined : lossOfSymbols(value);
  if (types.isPromise(value)) return `a Promise, ${wouldBeEmpty}; await it`;
  if (value instanceof Stream) return `a stream, whose data would be left out; ${collectAdvice}`;
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (tag !== 'Object' && !hasData(value))
    return `a ${tag}, ${wouldBeEmpty}; ${Symbol.asyncIterator in value ? collectAdvice : dataAdvice}`;
  return lossOfInstance(value);
}

const wouldBeEmpty = 'which would be serialized as an empty object';
const collectAdvice = 'collect its items with await Array.fromAsync(…), as for the list of a step with stream';
const dataAdvice = 'pass only the data that you need from it';
const classAdvice = 'give the class a toJSON method, or use a plain object';

function lossOfInstance(value: object): string | undefined {
  const { name, mayHideData, privateGetter } = classOf(Object.getPrototypeOf(value) as object | null);
  if (!hasData(value))
    return mayHideData ? `an instance of ${name}, ${wouldBeEmpty}; ${classAdvice}` : lossOfSymbols(value);
  if (privateGetter === undefined) return undefined;
  return `an instance of ${name}, whose property ${privateGetter} is in a private field and would be left out; ${classAdvice}`;
}

/** Query builders use symbols as operators, and an empty filter matches every row. */
function lossOfSymbols(value: object): string | undefined {
  return Object.getOwnPropertySymbols({ ...value }).length === 0
    ? undefined
    : `an object whose keys are symbols, ${wouldBeEmpty}; use strings as keys`;
}

function hasData(value: object): boolean {
  for (const key in value) if (Object.hasOwn(value, key) && typeof Reflect.get(value, key) !== 'function') return true;
  return false;
}

interface ClassFacts {
  readonly name: string;
  /** False for a class that only declares public fields, whose instances may rightly be empty. */
  readonly mayHideData: boolean;
  /** A getter that only returns a private field. Unlike a computed one, it cannot be derived from the other fields. */
  readonly privateGetter: string | undefined;
}

const noClass: ClassFacts = { name: 'Object', mayHideData: false, privateGetter: undefined };
const classes = new WeakMap<object, ClassFacts>();

function classOf(prototype: object | null): ClassFacts {
  // The root of a chain is `Object.prototype`, possibly that of another realm.
  const parent = prototype && (Object.getPrototypeOf(prototype) as object | null);
  if (prototype === null || parent === null) return noClass;
  const facts = classes.get(prototype) ?? inspectClass(prototype, classOf(parent));
  classes.set(prototype, facts);
  return facts;
}

/** Private fields cannot be listed, so this reads the source of the class. */
function inspectClass(prototype: object, inherited: ClassFacts): ClassFacts {
  const members = Object.entries(Object.getOwnPropertyDescriptors(prototype)).filter(([key]) => key !== 'constructor');
  const constructor: unknown = prototype.constructor;
  return {
    name: (typeof constructor === 'function' && constructor.name) || 'a class',
    mayHideData: inherited.mayHideData || members.length > 0 || /#[\w$]/.test(String(constructor)),
    privateGetter: members.find(([, member]) => returnsPrivateField(member))?.[0] ?? inherited.privateGetter,
  };
}

function returnsPrivateField(member: { readonly get?: unknown }): boolean {
  return /\{\s*return this\.#[\w$]+;?\s*\}$/.test(String(member.get));
}
