/**
 * A running process: its program state, output, ports and timer. A container has one main process; exec probes, hooks
 * and `kubectl exec` add more.
 */

import type { Service } from '../../api/types.generated.ts'
import type { Files } from '../../images/file-tree.ts'
import type { SignalName } from '../../images/program.ts'
import type { Millis } from '../../std/time.ts'

export type ProcessPurpose =
  | { readonly is: 'main' }
  | { readonly is: 'probe'; readonly probe: 'liveness' | 'readiness' | 'startup'; readonly deadline: Millis }
  | { readonly is: 'hook'; readonly hook: 'postStart' | 'preStop' }
  | { readonly is: 'session'; readonly session: string; readonly terminal?: true }

export type Environment = readonly (readonly [name: string, value: string])[]

/** A container's initial environment: the variables from its spec and the Services that existed when it started. */
export interface InitialEnvironment {
  readonly own: Environment
  readonly services: readonly Service[]
}

export interface Process {
  readonly id: string
  readonly container: string
  readonly purpose: ProcessPurpose
  /** A key in the program catalog. */
  readonly program: string
  readonly argv: readonly string[]
  readonly environment: Environment
  /** The initial environment, set on the main process and reused by later ones. */
  readonly inheritance?: InitialEnvironment
  readonly workingDirectory: string
  readonly state: unknown
  readonly wakeAt?: Millis
  readonly ports: readonly number[]
  readonly memory: number
  /** CPU use without requests, if the program reports it. */
  readonly milliCpu?: number
  /** Why a stand-in is not ready: the dependency that it cannot reach. */
  readonly unmetNeed?: string
  /** The output so far. For the main process, this is the container log. */
  readonly output: Output
  /** Whether the program has read the clock. */
  readonly askedTime?: boolean
  /** Counts of requests served, excluding the kubelet's. */
  readonly answered?: RequestCounts
  /** The exit code, set shortly before the exit takes effect. */
  readonly exiting?: number
  readonly killedBy?: SignalName | 'OOM'
}

/** Request counts: `now` in the period starting at `since`, `before` in the previous period, and `all` in total. */
export interface RequestCounts {
  readonly since: Millis
  readonly now: number
  readonly before: number
  readonly all: number
}

/** The writable layers of containers, by container ID. */
export type Layers = Readonly<Record<string, Files>>

/** Output chunks, oldest first. They are shared between versions of the state. */
export interface Output {
  readonly pieces: readonly OutputPiece[]
  readonly length: number
}

export interface OutputPiece {
  readonly at: Millis
  readonly stream: 'stdout' | 'stderr'
  readonly text: string
}

export const NO_OUTPUT: Output = { pieces: [], length: 0 }

/** Stands in for log rotation: the oldest half is dropped at this limit. */
const MAX_CHUNKS = 2000

export function appendOutput(
  output: Output,
  at: Millis,
  stream: 'stdout' | 'stderr',
  text: string | undefined,
): Output {
  if (!text) return output
  const retained = output.pieces.length >= MAX_CHUNKS ? output.pieces.slice(MAX_CHUNKS >> 1) : output.pieces
  return { pieces: [...retained, { at, stream, text }], length: output.length + text.length }
}

/** Sets the timestamp of every chunk. */
export const withTime = ({ pieces, length }: Output, at: Millis): Output =>
  pieces.length === 0 ? NO_OUTPUT : { pieces: pieces.map((piece) => ({ ...piece, at })), length }

export const outputText = (output: Output, stream?: 'stdout' | 'stderr'): string => {
  let text = ''
  for (const piece of output.pieces) if (!stream || piece.stream === stream) text += piece.text
  return text
}

export const isStandIn = ({ program }: Process): boolean => program === 'stand-in-main'
