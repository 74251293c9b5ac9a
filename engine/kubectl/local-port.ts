/** The local listening ports of `kubectl port-forward` and `kubectl proxy`. */
import { hours } from '../std/time.ts'
import { type Ending, goOn, type Progress } from './command.ts'
import type { Session } from './session.ts'

/** Keeps the command running. It needs no polling, because connections read its saved state. */
export const stay = (progress: Progress): Ending => goOn(progress, hours(1))

/** A random port from the ephemeral range. */
export const anyPort = ({ client }: Session): number =>
  32_768 + Math.floor(client.draw('local port', client.now) * 28_000)
