/**
 * Prints each application with a heading and its findings, grouped by the cluster that it is deployed to (its
 * environment).
 */

import { printable } from '../../../std/printable.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { environmentsByImportance } from '../results/importance.ts'
import { applicationLabel } from '../wording/application-label.ts'
import { outcomeCounts, shownOutcome } from '../wording/coverage-wording.ts'
import { applicationText } from '../wording/wording.ts'
import type { findingFormatter, Paragraph } from './findings.ts'
import type { Colorize, TextStyle } from './style.ts'

const SIGNS: Readonly<Partial<Record<TextStyle, string>>> = { passed: '✓', error: '✗', inconclusive: '?', note: '=' }

export const sign = (tone: TextStyle, paint: Colorize): string => paint(tone, SIGNS[tone]!)

/** The color of each outcome. The order of the keys is also the order in which applications with findings are printed. */
const TONES = {
  unchanged: 'note',
  passed: 'passed',
  'not checked': 'inconclusive',
  'awaiting an answer': 'inconclusive',
  inconclusive: 'inconclusive',
  failed: 'error',
} as const

export function applicationHeading(application: ApplicationResult, paint: Colorize): string {
  const { name, type, deployedBy } = application
  const origin = [type !== 'manifests' && type, deployedBy !== name && deployedBy].filter(Boolean).join(', ')
  const title = `${paint('bold', printable(applicationLabel(application)))}${origin && ` (${printable(origin)})`}`
  return `${sign(TONES[shownOutcome(application)], paint)} ${title}: ${applicationText(application)}`
}

type Format = ReturnType<typeof findingFormatter>

/** Applications without findings come first, one line each; those that failed come last, next to the summary. */
function blocksOf(applications: readonly ApplicationResult[], format: Format, paint: Colorize): readonly Paragraph[] {
  const rank = (one: ApplicationResult): number => Object.keys(TONES).indexOf(shownOutcome(one))
  const clean = applications.filter(({ findings }) => findings.length === 0)
  const others = applications.filter(({ findings }) => findings.length > 0).sort((a, b) => rank(a) - rank(b))
  return [
    clean.map((application) => applicationHeading(application, paint)),
    ...others.flatMap((application) => [[applicationHeading(application, paint)], ...format(application.findings)]),
  ]
}

/** The applications of a verbose report. A single set of plain manifests outside any environment gets no heading, only its findings. */
export function applicationBlocks(report: Report, format: Format, paint: Colorize): readonly Paragraph[] {
  const [only, second] = report.applications
  if (only?.type === 'manifests' && !second && only.environment === undefined) return format(only.findings)
  const environments = environmentsByImportance(report)
  return environments.flatMap(({ name, applications }) => {
    const title = name === undefined ? 'Outside any environment' : `Environment ${printable(name)}`
    const hasTitle = name !== undefined || environments.length > 1
    return [
      hasTitle ? [`${paint('bold', title)}: ${outcomeCounts(applications)}`] : [],
      ...blocksOf(applications, format, paint),
    ]
  })
}
