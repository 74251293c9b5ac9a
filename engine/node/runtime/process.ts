/**
 * A running program: the state it is in, what it has printed, which ports it serves, and when it wants to go on. A container has one
 * process of its own; an exec probe, a hook and a `kubectl exec` are further processes in the same container.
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

/** What a container is born with: what its spec says, as it was said then, and the Services that there were. */
export interface Inheritance {
  readonly own: Environment
  readonly services: readonly Service[]
}

export interface Process {
  readonly id: string
  readonly container: string
  readonly purpose: ProcessPurpose
  /** A key of the catalogue of programs. */
  readonly program: string
  readonly argv: readonly string[]
  readonly environment: Environment
  /** Of a container's first process: later ones are born with the same. */
  readonly inheritance?: Inheritance
  readonly workingDirectory: string
  readonly state: unknown
  readonly wakeAt?: Millis
  readonly ports: readonly number[]
  readonly memory: number
  /** CPU use without requests, if the program reports it. */
  readonly milliCpu?: number
  /** Why a stand-in is not ready: the dependency that it cannot reach. */
  readonly unmetNeed?: string
  /** Printed so far; the container's log, for its first process. */
  readonly output: Output
  /** What it does depends on what time it is. */
  readonly askedTime?: boolean
  /** Of a server that others than its kubelet have asked. */
  readonly answered?: Answered
  /** Decided already, told the world a moment later. */
  readonly exiting?: number
  readonly killedBy?: SignalName | 'OOM'
}

/** How many requests were answered in a period that began then, in the one before, and ever. */
export interface Answered {
  readonly since: Millis
  readonly now: number
  readonly before: number
  readonly all: number
}

/** The container's own layer over its image: what it wrote outside volumes. */
export type Layers = Readonly<Record<string, Files>>

/** Lines that were printed, oldest first, in pieces that are shared between versions. */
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

/** A log file is rotated at 10 MiB; here the oldest pieces go when there are too many. */
const MOST_PIECES = 2000

export function printed(output: Output, at: Millis, stream: 'stdout' | 'stderr', text: string | undefined): Output {
  if (!text) return output
  const kept = output.pieces.length >= MOST_PIECES ? output.pieces.slice(MOST_PIECES >> 1) : output.pieces
  return { pieces: [...kept, { at, stream, text }], length: output.length + text.length }
}

/** As if it had all been printed at one instant. */
export const withTime = ({ pieces, length }: Output, at: Millis): Output =>
  pieces.length === 0 ? NO_OUTPUT : { pieces: pieces.map((piece) => ({ ...piece, at })), length }

export const textOf = (output: Output, stream?: 'stdout' | 'stderr'): string => {
  let text = ''
  for (const piece of output.pieces) if (!stream || piece.stream === stream) text += piece.text
  return text
}

export const isStandIn = ({ program }: Process): boolean => program === 'stand-in-main'
