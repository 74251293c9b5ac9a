/** The text report of `kubefold check --mutate`. */

import { counted } from '../../../std/plural.ts'
import { printable, withoutWorkflowCommand } from '../../../std/printable.ts'
import type { Place } from '../../model/findings/finding.ts'
import { expectationsAndPartsOf, mutationOutcomeOf } from './outcome.ts'
import {
  MUTANT_OUTCOMES,
  type MutantOutcome,
  type MutantResult,
  type MutationReport,
  type TestedCheck,
  type TestedExpectation,
} from './result.ts'

const SHOWN_CATCHES = 5
const SHOWN_MISSES = 20

const fileAndLine = ({ file, line }: Place): string => `${file}:${line}`

function mutantLines(mutants: readonly MutantResult[], indent: string, max = mutants.length): readonly string[] {
  const lines = mutants
    .slice(0, max)
    .flatMap(({ place, description, reason }) => [
      `${fileAndLine(place)}: ${description}`,
      ...(reason ? [`  ${reason}`] : []),
    ])
  if (mutants.length > max) lines.push(`and ${mutants.length - max} more, which --verbose lists`)
  return lines.map((line) => indent + line)
}

function expectationLine({ name, says, place, status, isOutOfReach, brokenBy }: TestedExpectation): string {
  const text = `${name ? `${name}: ` : ''}${says.trim().replace(/\s*\n\s*/g, ' ')}`
  if (status === 'breakable') return `  ✓ caught ${counted(brokenBy.length, 'mistake')}: ${text}`
  if (isOutOfReach) return `  - no mutant makes the mistake that it bans: ${text} (${fileAndLine(place)})`
  if (status === 'exempt') return `  - need not catch a mistake: ${text}`
  return `  ${status === 'undecided' ? '? not broken so far' : '✗ no mutant breaks it'}: ${text} (${fileAndLine(place)})`
}

function partLines({ parts = [], place }: TestedExpectation): readonly string[] {
  const unbroken = parts.filter(({ status }) => status !== 'breakable')
  if (unbroken.length === 0) return []
  return [
    '    Not every part of it caught a mistake:',
    ...unbroken.map((part) => `  ${expectationLine({ ...part, place })}`),
  ]
}

function checkLines(check: TestedCheck, { mutants }: MutationReport, isVerbose: boolean): readonly string[] {
  const { name, place, original, reason, expectations } = check
  if (original === 'out of time')
    return [`Check ${name} was not tested: --time ended before it had run on the unchanged manifests.`]
  if (original !== 'held')
    return [
      `Check ${name} (${fileAndLine(place)}) was not tested, because it ${original === 'failed' ? 'fails' : 'is inconclusive'} on the unchanged manifests.`,
      ...(reason ? [`  ${reason}`] : []),
      '  Run it without --mutate for the details, and make it hold first.',
    ]
  return [
    `Check ${name} holds on the unchanged manifests.`,
    ...expectations.flatMap((expectation) => [
      expectationLine(expectation),
      ...mutantLines(
        expectation.brokenBy.map((index) => mutants[index]!),
        '      ',
        isVerbose ? undefined : SHOWN_CATCHES,
      ),
      ...partLines(expectation),
    ]),
  ]
}

const HEADINGS = {
  missed: 'Missed. The Checks still hold with each of these mistakes:',
  'not deployed': 'Not deployed. These mistakes fail the installation, and test no expectation:',
  'step failed': 'These mistakes make a step fail, and test no expectation:',
  inconclusive: 'These mistakes break no expectation, but make a Check inconclusive:',
} as const

/** Those that touch what the Checks read come first, and the others get the room that is left. */
function missedLines(missed: readonly MutantResult[], max: number): readonly string[] {
  const related = missed.filter(({ isRelated }) => isRelated)
  const others = missed.filter(({ isRelated }) => !isRelated)
  return [
    ...mutantLines(related, '  ', max),
    ...(others.length > 0 ? ['  These seem unrelated to what the expectations read:'] : []),
    ...mutantLines(others, '    ', Math.max(max - related.length, 1)),
  ]
}

function conclusionOf(report: MutationReport): string {
  const outcome = mutationOutcomeOf(report)
  const bans = expectationsAndPartsOf(report).filter(({ isOutOfReach }) => isOutOfReach)
  if (outcome === 'passed' && bans.length > 0)
    return `Passed, but no mutant tested ${counted(bans.length, 'ban')}. To test a ban, make its mistake by hand.`
  if (outcome === 'passed') return 'Passed: each expectation can fail.'
  if (outcome === 'inconclusive') return 'Inconclusive: not every expectation was shown to be able to fail.'
  const unbroken = report.checks
    .flatMap(({ expectations }) => expectations)
    .filter(({ status }) => status === 'never broken')
  const advice = 'Make the condition stricter, or add the step or the fault that would violate it.'
  if (unbroken.length > 0) return `Failed: ${counted(unbroken.length, 'expectation')} caught no mistake. ${advice}`
  const parts = expectationsAndPartsOf(report).filter(({ status }) => status === 'never broken')
  if (parts.length > 0)
    return `Failed: ${counted(parts.length, 'part')} of the expectations caught no mistake. ${advice}`
  return 'Failed: a Check does not hold on the unchanged manifests.'
}

export function mutationText(report: MutationReport, isVerbose: boolean): string {
  const { checks, mutants, notTried } = report
  const withOutcome = (wanted: MutantOutcome): readonly MutantResult[] =>
    mutants.filter(({ outcome }) => outcome === wanted)
  const outcomes = MUTANT_OUTCOMES.filter((outcome) => withOutcome(outcome).length > 0)
  const lists = outcomes
    .filter((outcome) => outcome !== 'caught')
    .filter((outcome) => isVerbose || outcome === 'missed')
    .map((outcome) => [
      HEADINGS[outcome],
      ...(outcome === 'missed'
        ? missedLines(withOutcome(outcome), isVerbose ? mutants.length : SHOWN_MISSES)
        : mutantLines(withOutcome(outcome), '  ')),
    ])
  const counts = outcomes.map((outcome) => `${withOutcome(outcome).length} ${outcome}`).join(', ')
  const shortened = mutants.filter(({ isShortened }) => isShortened).length
  const summary = [
    `Tried ${counted(mutants.length, 'mutant')}${counts && `: ${counts}`}.`,
    ...(shortened > 0
      ? [
          `For ${shortened} of the missed ones, which seem unrelated to the expectations, the search ended after the required faults. Set --runs to go on.`,
        ]
      : []),
    ...(notTried > 0 ? [`Not tried: ${counted(notTried, 'mutant')}. Raise --time or --stop-after to try more.`] : []),
    conclusionOf(report),
  ]
  return [...checks.map((check) => checkLines(check, report, isVerbose)), ...lists, summary]
    .map((lines) => lines.map((line) => withoutWorkflowCommand(printable(line))).join('\n'))
    .join('\n\n')
}
