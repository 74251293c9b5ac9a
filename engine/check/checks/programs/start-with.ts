/**
 * Gives the programs in a deployed cluster the facts that a run assumes, without a second installation. For example,
 * the facts "`web` takes 5s to start" and "`web` calls `db`" become one entry in the image settings of the cluster,
 * which the stand-in of `web` then obeys.
 */
import { act } from '../../../cluster/run.ts'
import type { AssumedProgram } from '../../../images/registry/image-settings.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { type CallFact, type ProgramFact, pathsWithCalls } from '../../model/runs/ordinary-program.ts'
import type { InitialState } from '../run/check-run.ts'

const callsAmong = (facts: readonly ProgramFact[]): readonly CallFact[] => facts.filter((fact) => fact.type === 'call')

/**
 * Returns the fields that make one version of a program perform its calls: `needs` for a Job or an init container, and
 * `paths` for a server. A step such as `kubectl set env` creates a new version, which may name other addresses.
 * @param configuration The hash of that version's command line, variables, ConfigMaps and Secrets. Undefined for the
 *   version that was deployed, which also stands for those that the search has not seen.
 */
function callFieldsOf(calls: readonly CallFact[], configuration?: number): Partial<AssumedProgram> {
  const isMade = ({ onlyIn, exceptIn = [] }: CallFact): boolean =>
    configuration === undefined ? !onlyIn : (onlyIn?.includes(configuration) ?? !exceptIn.includes(configuration))
  const urls = calls.filter(isMade).map(({ url }) => url)
  if (urls.length === 0) return {}
  const { program, probePaths, isOfProbes } = calls[0]!
  if (program.runsToCompletion) return { needs: urls }
  const made = urls.map((url) => ({ url }))
  if (isOfProbes)
    return { paths: pathsWithCalls(made, []), probedHosts: calls.flatMap(({ probedHost }) => probedHost ?? []) }
  // If a step has introduced a call, the probes of that version pass even if its calls fail (`hasShallowProbes`).
  // Otherwise, a bad address would fail the probe and stop the release before any user noticed, and nothing says that
  // the real probe does so.
  const hasNewCall = calls.some((call) => call.onlyIn && isMade(call))
  return { paths: pathsWithCalls(made, probePaths), ...(hasNewCall && { hasShallowProbes: true }) }
}

/**
 * Turns the facts about one program into its settings. Each version whose calls differ from the deployed one gets a
 * further entry.
 */
function versionsFrom(facts: readonly ProgramFact[]): readonly AssumedProgram[] {
  const { workload, container } = facts[0]!.program
  const startup = facts.find((fact) => fact.type === 'startup')
  const cost = facts.find((fact) => fact.type === 'request-cpu')
  const shutdown = facts.find((fact) => fact.type === 'shutdown')
  const calls = callsAmong(facts)
  const publicHosts = calls.flatMap(({ publicHost }) => publicHost ?? [])
  const common: AssumedProgram = {
    workload,
    container,
    ...(startup && { startup: startup.time }),
    ...(cost && { request: { cpu: cost.cpu } }),
    ...(shutdown && { onSigterm: shutdown.onSigterm }),
    ...(publicHosts.length > 0 && { publicHosts }),
  }
  const configurations = unique(calls.flatMap(({ onlyIn, exceptIn }) => onlyIn ?? exceptIn ?? []))
  return [
    { ...common, ...callFieldsOf(calls) },
    ...configurations.map((configuration) => ({ ...common, configuration, ...callFieldsOf(calls, configuration) })),
  ]
}

/** Lets the container that serves a call on localhost listen on that port. */
function withListener(programs: readonly AssumedProgram[], { program, sidecar }: CallFact): readonly AssumedProgram[] {
  if (!sidecar) return programs
  const { workload } = program
  const { container, port } = sidecar
  const isSidecar = (one: AssumedProgram): boolean => one.workload === workload && one.container === container
  const all: readonly AssumedProgram[] = programs.some(isSidecar) ? programs : [...programs, { workload, container }]
  return all.map((one) => (isSidecar(one) ? { ...one, localPorts: [...(one.localPorts ?? []), port] } : one))
}

export function assumedProgramsFrom(facts: readonly ProgramFact[]): readonly AssumedProgram[] {
  const byProgram = groupBy(facts, ({ program }) => `${program.workload} ${program.container}`)
  return callsAmong(facts).reduce(withListener, [...byProgram.values()].flatMap(versionsFrom))
}

/**
 * Returns the state with these facts in effect. The running containers have started already, so a start-up time applies
 * only to those that start during the run.
 */
export function withProgramFacts(initial: InitialState, facts: readonly ProgramFact[]): InitialState {
  if (facts.length === 0) return initial
  const images = { ...initial.images, assumed: assumedProgramsFrom(facts) }
  const world = act(initial.world, { type: 'images/configured', settings: images })
  // `capacityGuesses` would excuse an overload that rests on a guessed cost of a request. It is cleared, because such
  // an overload is the very thing that this run looks for.
  return { ...initial, world, images, capacityGuesses: undefined }
}
