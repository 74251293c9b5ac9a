/** Runs a command on a copy of the cluster, and records how the API server handles each request that follows. */
import type { Status } from '#engine/api/status.ts'
import type { HttpRequest } from '#engine/apiserver/http/message.ts'
import type { Request, Response } from '#engine/apiserver/request.ts'
import type { ObservedStep, RequestObserver, RequestPhase } from '#engine/apiserver/request-observer.ts'
import { act, runUntil } from '#engine/cluster/run.ts'
import { isAtPrompt } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '#engine/cluster/world.ts'
import { seconds } from '#engine/std/time.ts'
import type { EnteredLine } from '../before-command.ts'

export interface HandledRequest {
  readonly request: Request
  readonly steps: readonly ObservedStep[]
  readonly response: Response
}

export interface RefusedRequest {
  readonly http: HttpRequest
  readonly phase: RequestPhase
  readonly status: Status
}

export interface Trace {
  readonly handled: readonly HandledRequest[]
  readonly refused: readonly RefusedRequest[]
}

/** Longer than a write can wait for webhooks. */
const MAX_COMMAND_TIME = seconds(40)

/** The time for the controllers to react to the command. */
const REACTION_TIME = 300

export function traceCommand(world: World, line: EnteredLine): Trace {
  const handled: HandledRequest[] = []
  const refused: RefusedRequest[] = []
  const observer: RequestObserver = {
    onRefused: (http, phase, status) => refused.push({ http, phase, status }),
    follow(request) {
      const steps: ObservedStep[] = []
      return {
        onStep: (step) => steps.push(step),
        onAnswered(response) {
          if (steps.length > 0) handled.push({ request, steps, response })
        },
      }
    },
  }
  const entered = act({ ...world, server: { ...world.server, observer } }, line)
  const hasEnded = (later: World): boolean => isAtPrompt(terminalOf(later, line.terminal), later.now)
  const ended = runUntil(entered, hasEnded, world.now + MAX_COMMAND_TIME)
  runUntil(ended, () => false, ended.now + REACTION_TIME)
  return { handled, refused }
}
