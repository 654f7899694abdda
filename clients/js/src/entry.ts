/** Text is stored as UTF-8. */
export type Value = string | Uint8Array;

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** A key with its value, as it was read or written. */
export class Entry {
  constructor(
    readonly key: string,
    readonly value: Uint8Array,
    /** 16 hexadecimal digits. A key's versions rise, also when they are compared as strings. */
    readonly version: string,
    readonly expiresAt?: Date,
  ) {}

  /** @throws TypeError if the value is not UTF-8. */
  text(): string {
    return utf8.decode(this.value);
  }

  /** Parses the value. Nothing checks that it is a `T`. */
  json<T = unknown>(): T {
    return JSON.parse(this.text()) as T;
  }

  /** Reads a counter, with all of its 64 bits. */
  bigint(): bigint {
    return BigInt(this.text());
  }
}
