/**
 * The injection point for conversion webhooks. The request handler installs a converter for the duration of a request,
 * because strategies are called from many places that cannot pass one.
 */
import type { JsonMap } from './inside.ts'

export type Convert = (object: JsonMap, apiVersion: string) => JsonMap

let lent: Convert | undefined

/** Runs a function with the converter installed. */
export function lending<T>(convert: Convert, done: () => T): T {
  const before = lent
  lent = convert
  try {
    return done()
  } finally {
    lent = before
  }
}

/** Without a converter, only apiVersion is changed. */
export const convertedElsewhere: Convert = (object, apiVersion) =>
  lent ? lent(object, apiVersion) : { ...object, apiVersion }
