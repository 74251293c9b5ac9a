/**
 * Reads the failures of commands and probes in the wordings that only real nodes have.
 *
 * Parses text from: runc, crun, containerd, CRI-O and the kubelet's prober.
 */

import { type ExecFailure, parseExecFailure } from './container-failures.ts'

/** The limit bounds the time that the patterns take. */
const MAX_MESSAGE_LENGTH = 2000

/** Turns `\"` back into `"`. CRI-O quotes the runtime's log line, with its quotation marks escaped. */
export const unescaped = (message: string): string => message.slice(0, MAX_MESSAGE_LENGTH).replaceAll('\\"', '"')

const NOT_EXECUTABLE =
  /open executable: (?:Permission denied|Operation not permitted)|`([^`]*)` (?:exists but it is not executable|is not a regular file)/

/**
 * Recognises that a command was not found or is not executable, in the words of runc or else of crun.
 * @param written The command in the Pod's spec. It is needed because some messages of crun name none.
 */
export function parseRuntimeExecFailure(whole: string, written: string | undefined): ExecFailure | undefined {
  const message = unescaped(whole)
  const [missing, named] = /executable file (?:`([^`]*)` )?not found/.exec(message) ?? []
  const [denied, path] = NOT_EXECUTABLE.exec(message) ?? []
  const executable = named ?? path ?? written
  const text = missing ?? denied
  const ofRunc = parseExecFailure(message)
  if (ofRunc || !text || executable === undefined) return ofRunc
  return { type: missing ? 'not-found' : 'not-executable', executable, text }
}

/** The runtime has found the file, and the kernel could not run it. */
export interface LoadFailure {
  readonly type: 'format' | 'interpreter'
  readonly text: string
}

const MISSING_INTERPRETER =
  /^exec \S+: no such file or directory$|exec user process caused:? "?no such file or directory|\(missing dynamic library\?\)/

export function parseLoadFailure(line: string): LoadFailure | undefined {
  const format = /exec format error/i.exec(line)?.[0]
  if (format) return { type: 'format', text: format }
  const text = MISSING_INTERPRETER.exec(line)?.[0]
  return text ? { type: 'interpreter', text } : undefined
}

const PROBE_ERRORS = {
  exec: [
    [
      'timeout',
      /^command timed out|^command ".{0,1000}" timed out|^rpc error: .{0,200}(?:DeadlineExceeded|timeout \S+ exceeded|command timed out)/,
    ],
  ],
  grpc: [
    ['no-connection', /failed to connect service/],
    ['timeout', /health rpc did not complete within/],
    ['no-health-service', /does not implement the grpc health protocol|unknown service/],
    ['not-serving', /service unhealthy/],
  ],
  network: [
    ['refused', /connect: connection refused/],
    ['serves-tls', /malformed HTTP response "\\x15\\x03/],
    // A longer timeout does not help if packets get lost.
    ['unreachable', /dial tcp \S+ (?:i\/o timeout|connect: )/],
    ['timeout', /Client\.Timeout exceeded|context deadline exceeded/],
  ],
} as const

export type ProbeMechanism = keyof typeof PROBE_ERRORS

export interface ProbeError {
  readonly type: (typeof PROBE_ERRORS)[ProbeMechanism][number][0]
  readonly text: string
}

/** Removes the prefix that a message gets when the kubelet merges many similar Events of a Pod into one. */
export const withoutMergeNote = (message: string): string => message.replace(/^\(combined from similar events\): /, '')

/** What the message of an Unhealthy Event has after `Readiness probe failed: `. */
export const probeOutputIn = (message: string): string =>
  withoutMergeNote(message.slice(0, MAX_MESSAGE_LENGTH)).replace(/^[^:]*: ?/, '')

export function parseProbeError(mechanism: ProbeMechanism, message: string): ProbeError | undefined {
  const output = probeOutputIn(message)
  for (const [type, pattern] of PROBE_ERRORS[mechanism]) {
    const text = pattern.exec(output)?.[0]
    if (text) return { type, text }
  }
  return undefined
}

/** The probe came too late for a container that had ended, which says nothing about the probe. */
export const isProbeOfStoppedContainer = (message: string): boolean =>
  /CONTAINER_EXITED|cannot exec in a (?:stopped|deleted)|container (?:`[^`]*` )?is not (?:created or )?running|no running task found/.test(
    message,
  )
