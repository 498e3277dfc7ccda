// Decides whether a stored exception is an instance of a named class, as `retry.for` needs. A Celery worker outside a pool
// stores only the name of the raised class, so this file has the hierarchies of common Python exceptions.

/** The class of a stored exception. */
export interface ExceptionClass {
  readonly type: string;
  readonly module: string;
  /** The base classes of this class, from Python with their modules. Workers outside a pool do not store them. */
  readonly bases?: readonly string[];
}

/** Maps each class to its direct subclasses, separated by spaces. */
type ClassHierarchy = Readonly<Record<string, string>>;

/**
 * By module: Python's built-in exceptions (3.15), those that its standard library raises for network calls, and those
 * of requests (2.32).
 */
const hierarchies = new Map<string, ClassHierarchy>(
  Object.entries({
    builtins: {
      BaseException: 'Exception BaseExceptionGroup GeneratorExit KeyboardInterrupt SystemExit',
      BaseExceptionGroup: 'ExceptionGroup',
      Exception:
        'ArithmeticError AssertionError AttributeError BufferError EOFError ExceptionGroup ImportError LookupError MemoryError NameError OSError ReferenceError RuntimeError StopAsyncIteration StopIteration SyntaxError SystemError TypeError ValueError Warning',
      ArithmeticError: 'FloatingPointError OverflowError ZeroDivisionError',
      ImportError: 'ImportCycleError ModuleNotFoundError',
      LookupError: 'IndexError KeyError',
      NameError: 'UnboundLocalError',
      OSError:
        'BlockingIOError ChildProcessError ConnectionError FileExistsError FileNotFoundError InterruptedError IsADirectoryError NotADirectoryError PermissionError ProcessLookupError TimeoutError',
      ConnectionError: 'BrokenPipeError ConnectionAbortedError ConnectionRefusedError ConnectionResetError',
      RuntimeError: 'NotImplementedError PythonFinalizationError RecursionError',
      SyntaxError: 'IndentationError',
      IndentationError: 'TabError',
      ValueError: 'UnicodeError',
      UnicodeError: 'UnicodeDecodeError UnicodeEncodeError UnicodeTranslateError',
      Warning:
        'BytesWarning DeprecationWarning EncodingWarning FutureWarning ImportWarning PendingDeprecationWarning ResourceWarning RuntimeWarning SyntaxWarning UnicodeWarning UserWarning',
    },
    'http.client': {
      ConnectionResetError: 'RemoteDisconnected',
      HTTPException: 'BadStatusLine IncompleteRead RemoteDisconnected',
    },
    'json.decoder': { ValueError: 'JSONDecodeError' },
    'requests.exceptions': {
      OSError: 'RequestException',
      RequestException:
        'ChunkedEncodingError ConnectionError ContentDecodingError HTTPError InvalidHeader InvalidJSONError InvalidSchema InvalidURL MissingSchema RetryError StreamConsumedError Timeout TooManyRedirects URLRequired UnrewindableBodyError',
      ConnectionError: 'ConnectTimeout ProxyError SSLError',
      Timeout: 'ConnectTimeout ReadTimeout',
      InvalidJSONError: 'JSONDecodeError',
      InvalidURL: 'InvalidProxyURL',
      ValueError: 'InvalidHeader InvalidSchema InvalidURL JSONDecodeError MissingSchema',
    },
    smtplib: {
      OSError: 'SMTPException',
      SMTPException: 'SMTPNotSupportedError SMTPRecipientsRefused SMTPResponseException SMTPServerDisconnected',
      SMTPResponseException: 'SMTPAuthenticationError SMTPConnectError SMTPDataError SMTPHeloError SMTPSenderRefused',
    },
    socket: { OSError: 'gaierror herror timeout' },
    ssl: { OSError: 'SSLError', SSLError: 'SSLCertVerificationError SSLEOFError SSLZeroReturnError' },
    subprocess: { SubprocessError: 'CalledProcessError TimeoutExpired' },
    'urllib.error': { OSError: 'URLError', URLError: 'ContentTooShortError HTTPError' },
  }),
);

/** Other names of the same class. A worker in a pool adds those that the class's own package exports. */
const aliases = new Map([
  ['IOError', 'OSError'],
  ['EnvironmentError', 'OSError'],
  ['asyncio.TimeoutError', 'builtins.TimeoutError'],
  ['concurrent.futures.TimeoutError', 'builtins.TimeoutError'],
  ['socket.timeout', 'builtins.TimeoutError'],
  ['pydantic.ValidationError', 'pydantic_core._pydantic_core.ValidationError'],
]);

/**
 * Whether the class of the exception has this name, or is derived from one that has it. The name can be short,
 * `Timeout`, or full, `requests.exceptions.Timeout`.
 */
export function isDerivedFrom(exception: ExceptionClass, name: string): boolean {
  const names = classNamesOf(exception);
  return names.has(name) || names.has(aliases.get(name) ?? name);
}

function classNamesOf({ type, module, bases = [] }: ExceptionClass): ReadonlySet<string> {
  // For a class inside another class, Celery stores the qualified name, such as `Order.DoesNotExist`.
  const names = new Set([type, type.slice(type.lastIndexOf('.') + 1), `${module}.${type}`]);
  for (const base of bases) {
    const parts = base.split('.');
    for (const at of parts.keys()) names.add(parts.slice(at).join('.'));
    names.add(`${module}.${base}`);
  }
  const pending = [{ type, module }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    names.add(next.type).add(`${next.module}.${next.type}`);
    pending.push(...parentsOf(next));
  }
  return names;
}

function parentsOf({ type, module }: ExceptionClass): readonly ExceptionClass[] {
  const hierarchy = hierarchies.get(module) ?? {};
  const parents = Object.keys(hierarchy).filter((parent) => hierarchy[parent]?.split(' ').includes(type));
  return parents.map((parent) => ({ type: parent, module: isBuiltin(parent, hierarchy) ? 'builtins' : module }));
}

/** Whether the name is one of Python's built-in exceptions, and the module has no class with the same name. */
function isBuiltin(name: string, hierarchy: ClassHierarchy): boolean {
  return hasClass(hierarchies.get('builtins') ?? {}, name) && !hasClass(hierarchy, name);
}

function hasClass(hierarchy: ClassHierarchy, name: string): boolean {
  return Object.values(hierarchy).some((children) => children.split(' ').includes(name));
}
