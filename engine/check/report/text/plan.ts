/**
 * Formats the plans of `kubefold check --base REF` for the terminal. Like `terraform plan`, a plan lists what the
 * change from the old revision REF would create, update, delete and restart in one application.
 */

import { counted } from '../../../std/plural.ts'
import { printable } from '../../../std/printable.ts'
import type { Report } from '../../model/results/report.ts'
import { limitsAt, PLAN_LIMITS, type PlanLimits, type PlanLine, planLines, WHOLE_PLAN } from '../wording/plan-lines.ts'
import { planCounts, plannedApplications, planTitle } from '../wording/plan-wording.ts'
import type { FindingStyle, Paragraph } from './findings.ts'
import type { Colorize, TextStyle } from './style.ts'

/** The plans are shortened until they have at most this many lines. */
const MAX_LINES = 80

const TONES: Readonly<Record<PlanLine['sign'], TextStyle>> = {
  '+': 'passed',
  '-': 'error',
  '~': 'warning',
  '!': 'error',
  '': 'dim',
}

const lineText = ({ sign, text, isField }: PlanLine, paint: Colorize): string =>
  `${isField ? '      ' : '  '}${sign && `${paint(TONES[sign], sign)} `}${printable(text)}`

/** Formats the plans, showing no more applications, objects and fields than `limits` allows. */
function formatPlans(report: Report, limits: PlanLimits, paint: Colorize): readonly Paragraph[] {
  const applications = plannedApplications(report)
  const blocks = applications
    .slice(0, limits.applications)
    .map((one, index) => [
      `${paint('bold', `Plan for ${printable(planTitle(one))}`)}: ${planCounts(one.change)}`,
      ...planLines(one.change, limitsAt(index, limits)).map((line) => lineText(line, paint)),
    ])
  const hidden = applications.length - blocks.length
  const rest = hidden > 0 ? [paint('dim', `… and ${counted(hidden, 'more plan')}`)] : []
  const detailed = limits.objects === 0 ? 0 : (limits.detailed ?? blocks.length)
  return [...blocks.slice(0, detailed), [...blocks.slice(detailed).flat(), ...rest]]
}

export function planBlocks(report: Report, { verbose, paint }: FindingStyle): readonly Paragraph[] {
  if (verbose) return formatPlans(report, WHOLE_PLAN, paint)
  const fits = (limits: PlanLimits): boolean => formatPlans(report, limits, paint).flat().length <= MAX_LINES
  const limits = PLAN_LIMITS.find(fits) ?? PLAN_LIMITS.at(-1)!
  const hint = limits === PLAN_LIMITS[0] ? [] : [paint('dim', 'The plan is shortened. --verbose shows all of it.')]
  return [...formatPlans(report, limits, paint), hint]
}
