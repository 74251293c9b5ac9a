/**
 * One run of helm: what was typed, and the cluster and files that it reaches. Whatever goes wrong is thrown as a `Fault` and printed in one
 * place, behind `Error:`.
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

/** It looks again later, and remembers this until then. */
export interface Waits {
  readonly waits: Progress
  readonly lookAgainAfter: Millis
}

/** Done at once, or perhaps not yet. */
type Run = ((work: Work) => void) | ((work: Work) => Waits | undefined)

export interface HelmCommand {
  readonly name: string
  readonly aliases?: readonly string[]
  /** What follows the name on the usage line. */
  readonly usage: string
  readonly short: string
  readonly flags: Flags
  /** How many arguments it takes: at least, and at most. */
  readonly takes: readonly [least: number, most: number]
  readonly commands?: readonly HelmCommand[]
  readonly run?: Run
  readonly follow?: (work: Work, progress: Progress) => Waits | undefined
}

/** Go's log/slog, as text. */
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

/** The answer of the server; undefined where there is nothing of that name. */
export function find(work: Work, question: Question): TreeMap | undefined {
  const answer = ask(work.session, question)
  if (!isRefusal(answer)) return answer
  return isNotFound(answer) ? undefined : fail(faultOf(answer).fault)
}

export function namespaceOf({ session, flags }: Work): string {
  const connection = connectionOf(session.client, session.flags)
  return isRefusal(connection) ? fail(messageOf(connection)) : flags.text('namespace') || connection.namespace
}

/** As releases keep it: with as many digits as it needs. */
export const instantText = ({ session }: Work): string => formatTime('2006-01-02T15:04:05.999Z', session.client.nowUnix)
