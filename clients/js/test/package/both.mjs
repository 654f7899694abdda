// Prints whether import and require give the same classes.
import { Kv, KvError } from 'akka-kv';
import { KeyvAkkaKv } from 'akka-kv/keyv';
import required from './required.cjs';

console.log(required.Kv === Kv, required.KvError === KvError, required.KeyvAkkaKv === KeyvAkkaKv);
