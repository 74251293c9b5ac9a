/** The local listening ports of `kubectl port-forward` and `kubectl proxy`. */
import { hours } from '../std/time.ts'
import { type CommandResult, continueWith, type Progress } from './command.ts'
import type { Session } from './session.ts'

/** Keeps the command running. It needs no polling, because connections read its saved state. */
export const keepListening = (progress: Progress): CommandResult => continueWith(progress, hours(1))

/** A random port from the ephemeral range. */
export const ephemeralPort = ({ client }: Session): number =>
  32_768 + Math.floor(client.draw('local port', client.now) * 28_000)
