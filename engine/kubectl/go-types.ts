/** Go type names and pointer addresses that appear in upstream's messages. */
import type { JsonObject } from '../std/json-value.ts'
import type { Client } from './client.ts'

/** `*v1.Deployment` */
export const goTypeOf = (object: JsonObject): string =>
  `*${String(object.apiVersion).split('/').at(-1)}.${String(object.kind)}`

/** A simulated memory address, for messages in which Go prints a pointer. */
export const addressOf = ({ draw }: Pick<Client, 'draw'>, ...purpose: readonly string[]): string =>
  `0x${(0x200000000000 + Math.floor(draw('address', ...purpose) * 2 ** 38) * 64).toString(16)}`
