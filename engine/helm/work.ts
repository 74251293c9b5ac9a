/**
 * The context of one helm invocation: its arguments, flags and session. Errors are thrown as a `Fault` and printed in
 * one place, after `Error:`.
 */
import type { Progress } from '../kubectl/command.ts'
import type { Flags, FlagValues } from '../kubectl/flags.ts'
import { connectionOf } from '../kubectl/kubeconfig.ts'
import { isNotFound, isRefusal, messageOf, type Refusal } from '../kubectl/refusal.ts'
import { ask, complain, type Question, type Session } from '../kubectl/session.ts'
import { type Fault, fail } from '../lang/go-template/fault.ts'
import { goQuote } from '../std/go-text.ts'
import type { Millis } from '../std/time.ts'
import type { TreeMap } from '../std/tree.ts'
import { formatTime } from './functions/dates.ts'

export interface Work {
  readonly session: Session
  readonly args: readonly string[]
  readonly flags: FlagValues
}

/** The result of a command that is still running: its saved state and the delay until it is resumed. */
export interface Waits {
  readonly waits: Progress
  readonly lookAgainAfter: Millis
}

/** A command finishes immediately or returns a continuation. */
type Run = ((work: Work) => void) | ((work: Work) => Waits | undefined)

export interface HelmCommand {
  readonly name: string
  readonly aliases?: readonly string[]
  /** The argument synopsis that follows the name in the usage line. */
  readonly usage: string
  readonly short: string
  readonly flags: Flags
  /** The minimum and maximum number of arguments. */
  readonly takes: readonly [least: number, most: number]
  readonly commands?: readonly HelmCommand[]
  readonly run?: Run
  readonly follow?: (work: Work, progress: Progress) => Waits | undefined
}

/** Logs in the text format of Go's log/slog. */
export function log(
  { session }: Work,
  level: 'WARN' | 'ERROR',
  message: string,
  more: Readonly<Record<string, string>> = {},
): void {
  const worded = (text: string): string => (/[\s"=]/.test(text) || text === '' ? goQuote(text) : text)
  const pairs = Object.entries(more).map(([key, value]) => ` ${key}=${worded(value)}`)
  complain(session, `level=${level} msg=${worded(message)}${pairs.join('')}\n`)
}

export const faultOf = (refusal: Refusal): Fault => ({
  fault: refusal.by === 'network' ? `kubernetes cluster unreachable: ${refusal.message}` : messageOf(refusal),
})

/** Sends a request and returns the object. Returns undefined on NotFound and throws a fault on other errors. */
export function find(work: Work, question: Question): TreeMap | undefined {
  const answer = ask(work.session, question)
  if (!isRefusal(answer)) return answer
  return isNotFound(answer) ? undefined : fail(faultOf(answer).fault)
}

export function namespaceOf({ session, flags }: Work): string {
  const connection = connectionOf(session.client, session.flags)
  return isRefusal(connection) ? fail(messageOf(connection)) : flags.text('namespace') || connection.namespace
}

/** The current time in the format that releases store, without trailing zeros. */
export const instantText = ({ session }: Work): string => formatTime('2006-01-02T15:04:05.999Z', session.client.nowUnix)
