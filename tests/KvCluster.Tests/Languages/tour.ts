// A user's program on the client that @hey-api/openapi-ts generates. LanguageTests checks its types, and runs it.
import assert from 'node:assert/strict';
import * as kv from './kv';
import { client } from './kv/client.gen';

client.setConfig({ baseUrl: process.env.KV_URL, headers: { Prefer: 'handling=strict' } });
const throwOnError = true;

/** The compiler checks that `expected` has the declared type of `actual`, and the run that they are equal. */
function same<T>(actual: T, expected: NoInfer<T>) {
  assert.deepEqual(actual, expected);
}

const put = (id: string, value: BlobPart, headers?: kv.PutEntityData['headers']) =>
  kv.putEntity({ query: { id }, body: new Blob([value]), headers, throwOnError });

const get = async (id: string) => (await kv.getEntity({ query: { id }, throwOnError })).data;

// @ts-expect-error: an object would be stored as "[object Object]".
({ name: 'Ada' }) satisfies kv.PutEntityData['body'];

async function values(id: string) {
  for (const bytes of [Uint8Array.of(0, 255, 10), Uint8Array.of(), new TextEncoder().encode('{"a":1}')]) {
    await put(id, bytes);
    same(new Uint8Array(await (await get(id)).arrayBuffer()), bytes);
  }
  await kv.deleteEntity({ query: { id }, throwOnError });
  same((await kv.getEntity({ query: { id } })).error?.type, 'urn:akka-kv:problem:not-found');
}

async function conditions(id: string) {
  const first = (await put(id, 'first', { 'If-None-Match': '*' })).response.headers.get('ETag')!;
  const unchanged = await kv.getEntity({ query: { id }, headers: { 'If-None-Match': first } });
  same([unchanged.response?.status, unchanged.data], [304, undefined]);

  await put(id, 'second', { 'If-Match': first });
  await assert.rejects(put(id, 'third', { 'If-Match': first }), { status: 412, outcome: 'not-applied' });
  await assert.rejects(put(id, 'third', { 'If-None-Match': '*' }), { status: 412 });
  same(await (await get(id)).text(), 'second');
}

async function counters(id: string) {
  same((await kv.incrementEntity({ query: { id, add: 41 } })).data, '41');
  await put(id, '9223372036854775806');
  same((await kv.incrementEntity({ query: { id, add: 1 } })).data, '9223372036854775807');
  await put(id, '9007199254740993');
  same((await kv.incrementEntity({ query: { id, by: 1, max: 10 } })).error?.counter, '9007199254740993');

  const expiry = await kv.incrementEntity({ query: { id, ttl: '1h' } });
  same([expiry.response?.status, Boolean(expiry.data)], [204, false]);
}

async function listings(prefix: string) {
  const operations: kv.BatchOperation[] = [
    { op: 'put', key: `${prefix}a`, text: 'Zoë', ttl: '1h' },
    { op: 'put', key: `${prefix}b`, value: '/w==' },
  ];
  const batch = await kv.runBatch({ body: { operations }, throwOnError });
  same(batch.data.results.map(result => result.status), [201, 201]);

  const entries: kv.ListedEntry[] = [];
  const query: kv.ListKeysData['query'] = { prefix, limit: 1, values: 1, sizes: 1, encoding: 'text' };
  do {
    const page: kv.KeyPage = (await kv.listKeys({ query, throwOnError })).data;
    entries.push(...page.entries);
    query.after = page.next;
  } while (query.after !== undefined);
  same(entries.map(({ text, value, size, expiresAt = 0 }) => ({ text, value, size, expires: expiresAt > 0 })), [
    { text: 'Zoë', value: undefined, size: 4, expires: true },
    { text: undefined, value: '/w==', size: 1, expires: false },
  ]);

  same((await range(prefix)).map(entry => entry.value), ['Wm/Dqw==', '/w==']);
  same((await kv.deletePrefix({ query: { prefix }, throwOnError })).data.deleted, 2);
  same(await range(prefix), []);
}

async function range(prefix: string): Promise<kv.Entry[]> {
  const { data } = await kv.getEntities({
    query: { start: prefix, end: `${prefix}z`, cluster: 1 },
    headers: { Accept: 'application/x-ndjson' },
    throwOnError,
  });
  return (await data.text()).split('\n').slice(0, -1).map(line => JSON.parse(line));
}

async function transactions(prefix: string) {
  await put(`${prefix}a`, '100');
  const operations: kv.TransactionOperation[] = [
    { op: 'add', key: `${prefix}b`, by: 10 },
    { op: 'put', key: `${prefix}a`, text: '90', ifText: '100' },
  ];
  const { data } = await kv.runTransaction({ query: { encoding: 'text' }, body: { operations }, throwOnError });
  same(data.results.map(result => result.text), ['10', undefined]);

  const { error } = await kv.runTransaction({ body: { operations } });
  same([error?.status, error?.operation], [412, 1]);
  same([await (await get(`${prefix}a`)).text(), await (await get(`${prefix}b`)).text()], ['90', '10']);
}

async function watches(prefix: string) {
  const id = `${prefix}a`;
  await put(id, 'on');
  same(await (await kv.watch({ query: { id, seen: 'none' }, throwOnError })).data.text(), 'on');

  const seen: kv.ListedEntry[] = [];
  const end = new AbortController();
  const { stream } = await client.sse.get({
    url: '/v0/watch',
    query: { prefix, encoding: 'text' },
    signal: end.signal,
    onSseEvent: ({ event, data }) => event === 'put' && seen.push(data as kv.ListedEntry),
  });
  for await (const _ of stream) if (seen.length > 0) break;
  end.abort();
  same([seen[0].key, seen[0].text], [id, 'on']);
}

for (const part of [values, conditions, counters, listings, transactions, watches])
  await part(`tour/${part.name} ä&+?/`);
console.log('done');
