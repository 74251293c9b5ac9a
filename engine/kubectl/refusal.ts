/**
 * kubectl's errors. A `KubectlError` is returned, not thrown, and printed in one place. Its prefix (`error:`, `Error
 * from server (NotFound):`, `The Pod "x" is invalid:`) depends on its origin, `by`.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
 */
import type { Status, StatusCause } from '../api/status.ts'
import { goQuote } from '../std/go-text.ts'
import type { WatchPlace } from './watch.ts'

export type Refusal = { readonly refused: true; readonly exit?: number } & (
  | {
      readonly by: 'kubectl'
      readonly message: string
      readonly bare?: true
      readonly asked?: string
      /** A watch position from which the missing object can be awaited. */
      readonly awaits?: WatchPlace
    }
  | { readonly by: 'server'; readonly status: Status; readonly message: string }
  | { readonly by: 'network'; readonly server: string; readonly message: string; readonly isRefused: boolean }
  | { readonly by: 'several'; readonly refusals: readonly Refusal[] }
  | { readonly by: 'silence' }
)

export const isRefusal = (value: unknown): value is Refusal =>
  typeof value === 'object' && value !== null && (value as { refused?: unknown }).refused === true

export const refuse = (message: string, exit = 1): Refusal => ({ refused: true, by: 'kubectl', message, exit })

/** An error that is printed without the `error:` prefix. */
export const refuseBare = (message: string, exit = 1): Refusal => ({
  refused: true,
  by: 'kubectl',
  message,
  exit,
  bare: true,
})

/** The EOF error after a prompt that has no input to read. */
export const refuseAfterAsking = (asked: string): Refusal => ({
  refused: true,
  by: 'kubectl',
  message: 'EOF',
  exit: 1,
  asked,
})

/** Exits with a code and no message. */
export const fallSilent = (exit = 1): Refusal => ({ refused: true, by: 'silence', exit })

export const refusedByServer = (status: Status, message = status.message ?? ''): Refusal => ({
  refused: true,
  by: 'server',
  status,
  message,
})

/** Returns undefined for no errors, the error itself for one, and an aggregate for several. */
export function severalRefusals(refusals: readonly Refusal[]): Refusal | undefined {
  return refusals.length < 2 ? refusals[0] : { refused: true, by: 'several', refusals, exit: 1 }
}

/** Aggregates even a single error, so that each is printed on its own line without the `error:` prefix. */
export const aggregate = (refusals: readonly Refusal[]): Refusal | undefined =>
  refusals.length === 0 ? undefined : { refused: true, by: 'several', refusals, exit: 1 }

export const usageRefusal = (commandPath: string, message: string): Refusal =>
  refuse(`${message}\nSee '${commandPath} -h' for help and examples`)

/** Prefixes an error's message. */
export function withContext(refusal: Refusal, context: string): Refusal {
  if (refusal.by === 'kubectl' || refusal.by === 'server') return { ...refusal, message: context + refusal.message }
  return refusal
}

/** Like `reduce`, but stops at the first error. */
export function fold<Item, Result extends object>(
  items: readonly Item[],
  start: Result,
  next: (result: Result, item: Item) => Result | Refusal,
): Result | Refusal {
  let result = start
  for (const item of items) {
    const step = next(result, item)
    if (isRefusal(step)) return step
    result = step
  }
  return result
}

export const isNotFound = (refusal: Refusal): boolean => refusal.by === 'server' && refusal.status.reason === 'NotFound'
const causeText = ({ field = '', message }: StatusCause): string => `${field}: ${message}`

/** `The Pod "x" is invalid: spec.containers: Required value`, or one line for each cause. */
function invalidText(status: Status): string {
  const { kind, name, causes = [] } = status.details ?? {}
  const subject = kind || name ? `The ${kind ?? ''} ${goQuote(name ?? '')} is invalid` : 'The request is invalid'
  if (!status.details) return `${subject}: ${status.message ?? ''}`
  if (causes.length === 0) return kind || name ? subject : `${subject}: ${status.message ?? ''}`
  const texts = [...new Set(causes.map(causeText))]
  return texts.length === 1 ? `${subject}: ${texts[0]}` : `${subject}: \n${texts.map((text) => `* ${text}`).join('\n')}`
}

function serverText(status: Status, message: string): string {
  if (status.reason === 'Unauthorized') return `error: You must be logged in to the server (${message})`
  return status.reason ? `Error from server (${status.reason}): ${message}` : `Error from server: ${message}`
}

/** The method and URL at the start of a network error, which kubectl omits when it cannot connect. */
const ASKED = /^[A-Z][a-z]+ "[^"]*": /

const networkText = (refusal: Refusal & { by: 'network' }): string =>
  refusal.isRefused
    ? `The connection to the server ${refusal.server} was refused - did you specify the right host or port?`
    : `Unable to connect to the server: ${refusal.message.replace(ASKED, '')}`

/** The message without a prefix, for use in a list or another message. */
export function messageOf(refusal: Refusal): string {
  if (refusal.by === 'server') return refusal.message
  if (refusal.by === 'kubectl') return refusal.message
  if (refusal.by === 'network') return refusal.message
  return refusal.by === 'several' ? refusal.refusals.map(messageOf).join(', ') : ''
}

/** Formats an error for standard error, with a trailing newline. */
export function refusalText(refusal: Refusal): string {
  switch (refusal.by) {
    case 'silence':
      return ''
    case 'server':
      return `${refusal.status.reason === 'Invalid' ? invalidText(refusal.status) : serverText(refusal.status, refusal.message)}\n`
    case 'network':
      return `${networkText(refusal)}\n`
    case 'several':
      return refusal.refusals.map((one) => (one.by === 'kubectl' ? `${one.message}\n` : listedText(one))).join('')
    case 'kubectl': {
      const prefix = refusal.bare || refusal.message.startsWith('error: ') ? '' : 'error: '
      const text = prefix + refusal.message
      return text.endsWith('\n') ? text : `${text}\n`
    }
  }
}

const listedText = (refusal: Refusal): string =>
  refusal.by === 'server' ? `${serverText(refusal.status, refusal.message)}\n` : refusalText(refusal)

export const exitCodeOf = (refusal: Refusal): number => refusal.exit ?? 1
