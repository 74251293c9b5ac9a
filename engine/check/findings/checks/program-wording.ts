/**
 * Writes the sentences about a verdict that depends on how the user's programs behave.
 *
 * A Check is repeated with programs that differ from the plain stand-in (`model/runs/ordinary-program.ts`). Suppose that it fails if
 * `web` takes five seconds to start, and passes if that takes one. The report then needs three phrases:
 * - the fact that does the harm: "web takes 5s to start" (`factsClause`);
 * - the limit within which the expectation holds: "only if web starts within 1s" (`conditionsText`);
 * - the image rule with which the user can state that: `startup: 1s` (`statingAdvice`).
 *
 * The second half of the file is about a Check that is broken even with the plain stand-in, and says which other programs fail too.
 */

import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { formatDuration } from '../../../std/duration.ts'
import { flowYaml } from '../../../std/flow-yaml.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { joinWords } from '../../../std/sentences.ts'
import { TRAFFIC_DEFAULTS } from '../../../traffic/settings.ts'
import { onlyIfText } from '../../model/results/check-result.ts'
import {
  type FactLimit,
  ORDINARY_PROGRAM,
  type ProgramCondition,
  type ProgramFact,
  pathsWithCalls,
  type Shutdown,
} from '../../model/runs/ordinary-program.ts'
import { type ChanceDependentVerdict, chanceClause } from './chance-wording.ts'

/** `web takes 5s to start` */
function factClause(fact: ProgramFact): string {
  const { name, runsToCompletion } = fact.program
  switch (fact.type) {
    case 'startup':
      return `${name} takes ${formatDuration(fact.time)} to ${runsToCompletion ? 'finish' : 'start'}`
    case 'request-cpu':
      return `a request costs ${name} ${fact.cpu}ms of CPU`
    case 'shutdown':
      return `${name} ${fact.onSigterm === 'drain' ? 'finishes its requests' : 'goes on'} after SIGTERM`
    case 'call':
      if (runsToCompletion) return `${name} needs ${fact.callee} to finish`
      if (fact.isOfProbes) return `the probes of ${name} need ${fact.callee}`
      return `${name} needs ${fact.callee}${fact.needsPrivateAddress ? ', at a public address,' : ''} for its requests`
  }
}

export const factsClause = (facts: readonly ProgramFact[]): string => joinWords(facts.map(factClause), 'and')

const harmlessTimeOf = ({ harmless }: FactLimit): number => (harmless?.type === 'startup' ? harmless.time : 0)

const harmlessCpuOf = ({ harmless }: FactLimit): number =>
  harmless?.type === 'request-cpu' ? harmless.cpu : TRAFFIC_DEFAULTS.requestCpu

/** `web starts within 1s` */
function limitClause(limit: FactLimit): string {
  const { harmful, harmless } = limit
  const { name, runsToCompletion } = harmful.program
  switch (harmful.type) {
    case 'startup': {
      const when = harmless ? `within ${formatDuration(harmlessTimeOf(limit))}` : 'at once'
      return `${name} ${runsToCompletion ? 'finishes' : 'starts'} ${when}`
    }
    case 'request-cpu':
      return `a request costs ${name} at most ${harmlessCpuOf(limit)}ms of CPU`
    case 'shutdown':
      return `${name} exits on SIGTERM ${harmless ? 'as soon as it has no request' : 'at once'}`
    case 'call':
      if (harmful.isOfProbes) return `the probes of ${name} do not need ${harmful.callee}`
      return `${name} does not need ${harmful.callee}`
  }
}

/**
 * Offers a second way out for a call that the NetworkPolicies allow only to a private address. No image rule can state
 * the address of a host, so `statingAdvice` leaves this alternative out.
 */
const addressClauses = ({ harmful }: FactLimit): readonly string[] =>
  harmful.type === 'call' && harmful.needsPrivateAddress ? ['that host has a private address'] : []

/** `web does not need db or db starts at once` */
export const conditionClause = (condition: ProgramCondition): string =>
  condition.flatMap((limit) => [limitClause(limit), ...addressClauses(limit)]).join(' or ')

export const conditionsText = (conditions: readonly ProgramCondition[]): string =>
  onlyIfText(conditions.map(conditionClause))

/**
 * The fields of an image rule which state that a program stays within a limit, such as `{startup: 1s}`.
 * @param harmlessFacts These include the program's other calls. A rule states that one call is not made by listing all those that are.
 */
function statingFields(limit: FactLimit, harmlessFacts: readonly ProgramFact[]): JsonObject {
  const { harmful, harmless } = limit
  switch (harmful.type) {
    case 'startup':
      return { startup: formatDuration(harmlessTimeOf(limit)) }
    case 'request-cpu':
      return { request: { cpu: `${harmlessCpuOf(limit)}ms` } }
    case 'shutdown':
      return { onSigterm: harmless ? 'drain' : { exitAfter: '0s' } }
    case 'call': {
      const calls = harmlessFacts.flatMap((one) =>
        one.type === 'call' && one.program === harmful.program ? one.url : [],
      )
      // Only the probes must do without the call, so the rule keeps it for all other requests.
      if (harmful.isOfProbes) return { paths: pathsWithCalls([harmful.url, ...calls], harmful.probePaths) }
      if (harmful.program.runsToCompletion) return { needs: calls }
      return { paths: pathsWithCalls(calls, calls.length > 0 ? harmful.probePaths : []) }
    }
  }
}

/**
 * Tells the user to add the fields to an existing rule. It says "merge" if the rule has one of them already, such as
 * `request`.
 */
function additionText(rule: ImageRule, fields: JsonObject): string {
  const yaml = flowYaml(fields).slice(1, -1)
  const change = Object.keys(fields).some((name) => name in rule) ? `merge \`${yaml}\` into` : `add \`${yaml}\` to`
  return `${change} the image rule "${rule.match}"`
}

/**
 * Tells the user which image rules to write or extend if the conditions are true. A condition may have alternatives ("web does not need
 * db or db starts at once"), and the advice is for the first of them.
 */
export function statingAdvice(conditions: readonly ProgramCondition[], harmlessFacts: readonly ProgramFact[]): string {
  const limits = conditions.map(([first]) => first!)
  const rules = [...groupBy(limits, ({ harmful }) => JSON.stringify(harmful.program.scope)).values()].map((own) => {
    const fields: JsonObject = Object.assign({}, ...own.map((limit) => statingFields(limit, harmlessFacts)))
    return { program: own[0]!.harmful.program, fields }
  })
  const additions = rules
    .filter(({ program }) => program.rule)
    .map(({ program, fields }) => additionText(program.rule!, fields))
  const newRules = rules
    .filter(({ program }) => !program.rule)
    .map(({ program, fields }) => ({ ...program.scope, ...fields }))
  const changes = newRules.length > 0 ? [...additions, `write \`images: ${flowYaml(newRules)}\``] : additions
  return `if ${joinWords(limits.map(limitClause), 'and')}, ${joinWords(changes, 'and')}.`
}

const MAX_NAMED_CALLS = 3

/** The line below the verdicts of a Check whose programs were varied. */
export function triedProgramsLine(facts: readonly ProgramFact[]): string {
  const calls = unique(facts.flatMap((fact) => (fact.type === 'call' ? `${fact.program.name} → ${fact.callee}` : [])))
  const namedCalls = calls.length > MAX_NAMED_CALLS ? `${calls.length} in all` : calls.join(', ')
  const has = (type: ProgramFact['type']): boolean => facts.some((fact) => fact.type === type)
  const behaviours = [
    `take ${formatDuration(ORDINARY_PROGRAM.startup)} to start`,
    ...(has('request-cpu') ? [`use ${ORDINARY_PROGRAM.requestCpu}ms for a request`] : []),
    ...(has('call') ? [`make their calls (${namedCalls})`] : []),
    ...(has('shutdown') ? ['go on after SIGTERM'] : []),
  ]
  return `Where no image rule says otherwise, kubefold also tried programs that ${joinWords(behaviours, 'and')}.`
}

/** Which other programs than the plain stand-in fail in the run of a counterexample. */
export interface FailingPrograms {
  /** The run also fails with programs that start slowly, make their calls and use more CPU. */
  readonly hitsSlowerPrograms: boolean
  /** The names of the programs for which other ways to treat SIGTERM were tried. */
  readonly withOpenShutdown: readonly string[]
  /** The first of those ways with which the run passes. */
  readonly sparedShutdown: Shutdown | undefined
  /** With that way, the run loses no request, but a real one can. */
  readonly chance?: ChanceDependentVerdict | undefined
}

const MAX_NAMED_PROGRAMS = 3

const programsText = (names: readonly string[]): string =>
  names.length > MAX_NAMED_PROGRAMS ? 'each of your programs' : joinWords(unique(names), 'or')

function sparedShutdownLine(names: readonly string[], spared: Shutdown): string {
  const subject = `This happens if ${programsText(names)}`
  if (spared === 'drain')
    return `${subject} exits at once on SIGTERM, but not if the program first finishes its requests (\`onSigterm: drain\`).`
  const hit = `${subject} exits or stops listening on SIGTERM`
  if (typeof spared === 'string' || !('drainAfter' in spared))
    return `${hit}, but not if the program goes on until it is killed (\`onSigterm: ignore\`).`
  const time = formatDuration(spared.drainAfter)
  return `${hit}, but not if you let the program serve for another ${time} (\`onSigterm: {drainAfter: ${time}}\`).`
}

/**
 * Names the programs with which the failed run passes, such as one that finishes its requests on SIGTERM. A user who has such a program
 * can state that in an image rule, and any other can change the program.
 */
export function sparedProgramLines({
  hitsSlowerPrograms,
  withOpenShutdown,
  sparedShutdown,
  chance,
}: FailingPrograms): string[] {
  const condition = chance ? ` Even then, the expectation holds ${onlyIfText([chanceClause(chance)])}.` : ''
  const lines = sparedShutdown ? [`${sparedShutdownLine(withOpenShutdown, sparedShutdown)}${condition}`] : []
  const slower = `programs that take ${formatDuration(ORDINARY_PROGRAM.startup)} to start, and that use more CPU for a request`
  return hitsSlowerPrograms
    ? lines
    : [...lines, `This run does not fail with ${slower}. If yours do, state that in image rules.`]
}

/** The lines of `sparedProgramLines`, or else one which says that the run fails with every program that was tried. */
export function failingProgramLines(programs: FailingPrograms): readonly string[] {
  const spared = sparedProgramLines(programs)
  if (spared.length > 0) return spared
  const shutdown = programs.withOpenShutdown.length > 0 ? ', and whatever they do on SIGTERM' : ''
  return [`This also happens with programs that are slower than their stand-ins${shutdown}.`]
}
