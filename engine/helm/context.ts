/**
 * The context of one helm invocation: its arguments, flags and session. Errors are thrown as a `TemplateError` and printed in
 * one place, after `Error:`.
 */
import type { Progress } from '../kubectl/command.ts'
import { isKubectlError, isNotFound, type KubectlError, messageOf } from '../kubectl/errors.ts'
import type { Flags, FlagValues } from '../kubectl/flags.ts'
import { connectionOfSession, type RestRequest, requestObject, type Session, writeStderr } from '../kubectl/session.ts'
import { fail, type TemplateError } from '../lang/go-template/errors.ts'
import { goQuote } from '../std/go-text.ts'
import type { JsonObject } from '../std/json-value.ts'
import type { Millis } from '../std/time.ts'
import { formatTime } from './functions/dates.ts'

export interface HelmContext {
  readonly session: Session
  readonly args: readonly string[]
  readonly flags: FlagValues
}

/** The result of a command that is still running: its saved state and the delay until it is resumed. */
export interface HelmContinuation {
  readonly progress: Progress
  readonly resumeAfter: Millis
}

/** A command finishes immediately or returns a continuation. */
type Run = ((ctx: HelmContext) => void) | ((ctx: HelmContext) => HelmContinuation | undefined)

export interface HelmCommand {
  readonly name: string
  readonly aliases?: readonly string[]
  /** The argument synopsis that follows the name in the usage line. */
  readonly usage: string
  readonly short: string
  readonly flags: Flags
  /** The minimum and maximum number of arguments. */
  readonly argCount: readonly [min: number, max: number]
  readonly commands?: readonly HelmCommand[]
  readonly run?: Run
  readonly resume?: (ctx: HelmContext, progress: Progress) => HelmContinuation | undefined
}

/** Logs in the text format of Go's log/slog. */
export function log(
  { session }: HelmContext,
  level: 'WARN' | 'ERROR',
  message: string,
  attributes: Readonly<Record<string, string>> = {},
): void {
  const quoteIfNeeded = (text: string): string => (/[\s"=]/.test(text) || text === '' ? goQuote(text) : text)
  const pairs = Object.entries(attributes).map(([key, value]) => ` ${key}=${quoteIfNeeded(value)}`)
  writeStderr(session, `level=${level} msg=${quoteIfNeeded(message)}${pairs.join('')}\n`)
}

export const toHelmError = (error: KubectlError): TemplateError => ({
  message: error.origin === 'network' ? `kubernetes cluster unreachable: ${error.message}` : messageOf(error),
})

/** Sends a request and returns the object. Returns undefined on NotFound and throws a `TemplateError` on other errors. */
export function requestOrUndefined(ctx: HelmContext, request: RestRequest): JsonObject | undefined {
  const response = requestObject(ctx.session, request)
  if (!isKubectlError(response)) return response
  return isNotFound(response) ? undefined : fail(toHelmError(response).message)
}

export function namespaceOf({ session, flags }: HelmContext): string {
  const connection = connectionOfSession(session)
  return isKubectlError(connection) ? fail(messageOf(connection)) : flags.text('namespace') || connection.namespace
}

/** The current time in the format that releases store, without trailing zeros. */
export const currentTimestamp = ({ session }: HelmContext): string =>
  formatTime('2006-01-02T15:04:05.999Z', session.client.nowUnix)
