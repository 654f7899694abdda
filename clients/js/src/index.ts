export type { BatchResult } from './batch.js';
export { Entry, type Value } from './entry.js';
export { KvConflictError, KvError, KvOutcomeUnknownError, KvRefusedError, KvUnavailableError } from './errors.js';
export type { ErrorDetails } from './errors.js';
export { Kv } from './kv.js';
export type { ListOptions } from './listing.js';
export type { Lock } from './locks/lock.js';
export type { LockOptions } from './locks/timing.js';
export type {
  AddOperation, BatchOperation, Bounds, Condition, Expiry, Operation, PutOperation, Result, TransactionOperation,
  ValueCondition,
} from './operations.js';
export type { CallOptions, KvOptions } from './options.js';
export type { Change, Updater } from './update.js';
export type { WatchEvent } from './watches/watch.js';
