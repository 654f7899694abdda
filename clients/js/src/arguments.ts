// Plain JavaScript has no compiler to catch a wrong argument, and an option that is ignored can lose data.

const TYPES = {
  'a string': (value) => typeof value === 'string',
  'a number': (value) => typeof value === 'number',
  'a boolean': (value) => typeof value === 'boolean',
  'a function': (value) => typeof value === 'function',
  'a number or a bigint': (value) => typeof value === 'number' || typeof value === 'bigint',
  'a string or a Uint8Array': (value) => typeof value === 'string' || ArrayBuffer.isView(value),
  'a string or an array of strings': (value) => [value].flat().every((item) => typeof item === 'string'),
  'an array or another iterable': (value) => typeof value === 'object' && value !== null && Symbol.iterator in value,
  'an AbortSignal': (value) => value instanceof AbortSignal,
  'a plain object': isPlainObject,
} satisfies Record<string, (value: unknown) => boolean>;

type Type = keyof typeof TYPES;
type Shape = Record<string, Type>;

const CALL: Shape = { signal: 'an AbortSignal' };
const EXPIRY: Shape = { ttl: 'a number' };
const CONDITION: Shape = { ifVersion: 'a string', ifExists: 'a boolean' };
const VALUE_CONDITION: Shape = { ...CONDITION, ifValue: 'a string or a Uint8Array' };
const BOUNDS: Shape = { min: 'a number or a bigint', max: 'a number or a bigint' };
const LIST: Shape = { after: 'a string', pageSize: 'a number', ...CALL };
const LOCK: Shape = { ...EXPIRY, renewInterval: 'a number', safetyMargin: 'a number', owner: 'a string', ...CALL };
const PUT: Shape = { value: 'a string or a Uint8Array', ...EXPIRY };
const ADD: Shape = { by: 'a number or a bigint', ...BOUNDS, ...EXPIRY };

const OPTIONS = {
  Kv: {
    urls: 'a string or an array of strings',
    apiKey: 'a string',
    allowPlainApiKey: 'a boolean',
    caFile: 'a string',
    timeout: 'a number',
    attemptTimeout: 'a number',
    watchIdleTimeout: 'a number',
    followNewRing: 'a boolean',
    autoBatch: 'a boolean',
  },
  KeyvAkkaKv: { prefix: 'a string', failFast: 'a boolean' },
  get: CALL,
  put: { ...EXPIRY, ...CONDITION, ...CALL },
  delete: { ...CONDITION, ...CALL },
  expire: { ifVersion: 'a string', ...CALL },
  update: { ...EXPIRY, ...CALL },
  add: { ...BOUNDS, ...EXPIRY, ...CALL },
  batch: CALL,
  transact: CALL,
  list: LIST,
  keys: LIST,
  deletePrefix: CALL,
  watch: CALL,
  lock: LOCK,
  tryLock: LOCK,
} satisfies Record<string, Shape>;

const OPERATIONS: Record<'batch' | 'transact', Record<string, Shape>> = {
  batch: { get: {}, put: { ...PUT, ...CONDITION }, delete: CONDITION, add: ADD },
  transact: {
    get: VALUE_CONDITION,
    check: VALUE_CONDITION,
    put: { ...PUT, ...VALUE_CONDITION },
    delete: VALUE_CONDITION,
    add: ADD,
  },
};

/** The fields that cannot be left out of an operation that takes them. */
const REQUIRED = ['key', 'value', 'by'];

export function checkType(what: string, value: unknown, type: Type): void {
  if (!TYPES[type](value)) throw new TypeError(`${what} must be ${type}, but is ${describe(value)}.`);
}

export function checkOptions(call: keyof typeof OPTIONS, options: object): void {
  if (!isPlainObject(options)) {
    const known = namesOf(OPTIONS[call]);
    throw new TypeError(`The options of ${call} must be a plain object, not ${describe(options)}. It takes: ${known}.`);
  }
  if (Object.keys(options).length > 0) checkMembers(call, options, OPTIONS[call]);
}

/** Returns an array, since an iterable may be readable only once. */
export function checkOperations<T extends { op: string }>(call: keyof typeof OPERATIONS, operations: Iterable<T>): T[] {
  checkType(`The first argument of ${call}`, operations, 'an array or another iterable');
  const shapes = OPERATIONS[call];
  return Array.from(operations, (operation, index) => {
    const owner = `operations[${index}]`;
    checkType(owner, operation, 'a plain object');
    if (!Object.hasOwn(shapes, operation.op)) {
      throw new TypeError(`The op of ${owner} is ${operation.op}, but ${call} takes: ${namesOf(shapes)}.`);
    }
    checkMembers(owner, operation, { op: 'a string', key: 'a string', ...shapes[operation.op] });
    return operation;
  });
}

function checkMembers(owner: string, members: object, shape: Shape): void {
  const given = new Map<string, unknown>(Object.entries(members).filter(([, value]) => value !== undefined));
  for (const name of given.keys()) {
    if (!Object.hasOwn(shape, name)) throw new TypeError(`${owner} takes no '${name}'. It takes: ${namesOf(shape)}.`);
  }
  for (const [name, type] of Object.entries(shape)) {
    if (given.has(name) || REQUIRED.includes(name)) checkType(`'${name}' of ${owner}`, given.get(name), type);
  }
}

/** Does not compare with `Object.prototype`, since each `vm` context has its own. */
function isPlainObject(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function namesOf(table: object): string {
  return Object.keys(table).join(', ');
}

/** Names only the type, since the value may be a secret. */
function describe(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  if (typeof value !== 'object') return `a ${typeof value}`;
  return isPlainObject(value) ? 'an object' : `an instance of ${value.constructor.name}`;
}
