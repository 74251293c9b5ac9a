/** The sentences that say what the model leaves out, and why. */
import { unique } from '../../std/lists.ts'
import { joinWords } from '../../std/sentences.ts'
import type { TrafficSource } from '../../traffic/settings.ts'
import type { Member } from '../checks/programs/calls/members.ts'
import type { Application, NamedCall } from '../checks/programs/calls/named-calls.ts'
import { unmodelledSettingsOf } from '../checks/programs/calls/route-tests.ts'
import { describeUnmodelledSettings } from '../findings/checks/unmodelled-setting.ts'

interface LeftOutCalls {
  readonly failing: readonly NamedCall[]
  readonly cyclic: readonly NamedCall[]
  readonly unshared: readonly NamedCall[]
  /** The containers that get an address which only a Secret has. */
  readonly withSecrets: readonly Member[]
  /** The error of a Check with the inferred calls. */
  readonly rejection: string | undefined
}

const MAX_LISTED = 4

function listed(all: readonly string[]): string {
  const items = unique(all)
  const unlisted = items.length - MAX_LISTED
  return joinWords(unlisted > 1 ? [...items.slice(0, MAX_LISTED), `${unlisted} more`] : items, 'and')
}

function leftOut(calls: readonly NamedCall[], reason: string): readonly string[] {
  const names = calls.map(({ from, host, port }) => `from ${from.owner.name} to ${host}:${port}`)
  return calls.length > 0 ? [`Calls ${listed(names)} are not simulated, because ${reason}.`] : []
}

export function callNotes({ failing, cyclic, unshared, withSecrets, rejection }: LeftOutCalls): readonly string[] {
  const readers = listed(withSecrets.map(({ owner }) => owner.name))
  return [
    ...(rejection === undefined
      ? []
      : [`No inferred call is simulated, because a Check would reject them: ${rejection}`]),
    ...leftOut(failing, 'they fail even without a fault'),
    ...leftOut(cyclic, 'they would form a cycle'),
    ...leftOut(unshared, 'another workload with the same image and container name does not make them'),
    ...(withSecrets.length > 0
      ? [
          `Some addresses that Secrets give to ${readers} match no Service, and are not used. To simulate those calls, list them in an image rule.`,
        ]
      : []),
  ]
}

/** One sentence, for the first source whose route has a setting that is not modelled. */
export function routeNotes({ world, index }: Application, sources: readonly TrafficSource[]): readonly string[] {
  const doubted = sources.flatMap((source) => {
    const problem = describeUnmodelledSettings(unmodelledSettingsOf(world, source, index.manifests))
    return problem ? { name: source.name, reason: problem.message } : []
  })
  const names = listed(doubted.map(({ name }) => name))
  return doubted[0]
    ? [
        `Requests to ${names} may also fail in ways that were not tried, so a Check on them cannot pass: ${doubted[0].reason}.`,
      ]
    : []
}
