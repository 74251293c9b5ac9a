/**
 * The injection point for conversion webhooks. The request handler installs a converter for the duration of a request,
 * because strategies are called from many places that cannot pass one.
 */
import type { JsonMap } from './structural.ts'

export type Convert = (object: JsonMap, apiVersion: string) => JsonMap

let activeConverter: Convert | undefined

/** Runs a function with the converter installed. */
export function withConverter<T>(convert: Convert, fn: () => T): T {
  const before = activeConverter
  activeConverter = convert
  try {
    return fn()
  } finally {
    activeConverter = before
  }
}

/** Without a converter, only apiVersion is changed. */
export const convertWithWebhook: Convert = (object, apiVersion) =>
  activeConverter ? activeConverter(object, apiVersion) : { ...object, apiVersion }
