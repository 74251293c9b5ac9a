/**
 * Parses arguments such as `pods web tier=front old-`: resources first, then keys to set and to remove.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
 */

import { goQuote } from '../std/go-text.ts'
import { hasOwn, setOwn } from '../std/own.ts'
import { isKubectlError, type KubectlError, kubectlError } from './errors.ts'

export interface SplitArguments {
  readonly resources: readonly string[]
  readonly pairs: readonly string[]
}

/** Splits the arguments at the first pair. No resource can follow it. */
export function splitPairs(args: readonly string[], pairType: string): SplitArguments | KubectlError {
  const resources: string[] = []
  const pairs: string[] = []
  for (const arg of args) {
    const isPair = arg.includes('=') ? arg.indexOf('=') > 0 : arg.endsWith('-')
    if (pairs.length === 0 && !isPair) resources.push(arg)
    else if (isPair) pairs.push(arg)
    else return kubectlError(`all resources must be specified before ${pairType} changes: ${arg}`)
  }
  return { resources, pairs }
}

export interface Changes {
  readonly set: Readonly<Record<string, string>>
  readonly remove: readonly string[]
}

/** `key=value` sets, `key-` removes. */
export function parsePairs(
  pairs: readonly string[],
  pairType: string,
  supportsRemove: boolean,
): Changes | KubectlError {
  const set: Record<string, string> = {}
  const remove: string[] = []
  const invalid: string[] = []
  for (const pair of pairs) {
    const equals = pair.indexOf('=')
    if (equals > 0) setOwn(set, pair.slice(0, equals), pair.slice(equals + 1))
    else if (supportsRemove && pair.endsWith('-') && pair !== '-' && equals < 0) remove.push(pair.slice(0, -1))
    else invalid.push(pair)
  }
  return invalid.length > 0 ? kubectlError(`invalid ${pairType} format: ${invalid.join(', ')}`) : { set, remove }
}

const LABEL_VALUE = /^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$/

/** Returns the error message for an invalid label value, or undefined. */
export function validateLabelValue(value: string): string | undefined {
  if (value.length > 63) return 'must be no more than 63 bytes'
  return LABEL_VALUE.test(value)
    ? undefined
    : "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
}

/** Labels are stricter than annotations: a pair has exactly one `=` and a valid label value. */
export function parseLabels(pairs: readonly string[]): Changes | KubectlError {
  for (const pair of pairs) {
    if (!pair.includes('=')) continue
    const parts = pair.split('=')
    if (parts.length !== 2) return kubectlError(`invalid label spec: ${pair}`)
    const error = validateLabelValue(parts[1]!)
    if (error) return kubectlError(`invalid label value: ${goQuote(pair)}: ${error}`)
  }
  const changes = parsePairs(pairs, 'label', true)
  if (isKubectlError(changes)) return changes
  return changes.remove.some((key) => hasOwn(changes.set, key))
    ? kubectlError('can not both modify and remove a label in the same command')
    : changes
}
