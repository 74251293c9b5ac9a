/**
 * Keeps the short report from printing the same timeline twice.
 *
 * One run may break several expectations of a Check, and each of those findings has the timeline of that run. The first finding keeps it.
 * In the others, the lines that repeat it are replaced with "The run starts as for check.yaml:12:5.", and only what differs follows.
 */
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { CauseGroup } from './causes.ts'

/** The sentence that refers to the first finding takes a line itself, so replacing a single line would save nothing. */
const MIN_REPLACED_LINES = 2

/**
 * The number of equal lines at the start of both lists. Indentation is ignored, because each timeline pads its times to its longest one.
 */
function sharedLineCount(lines: readonly string[], told: readonly string[]): number {
  const difference = lines.findIndex((line, index) => line.trim() !== told[index]?.trim())
  return difference < 0 ? lines.length : difference
}

/** Replaces the lines at the start and at the end that the earlier finding has too. */
function withoutToldLines(lines: readonly string[], { brief: told = [], place }: Finding): readonly string[] {
  const sharedAtStart = sharedLineCount(lines, told)
  if (sharedAtStart < MIN_REPLACED_LINES) return lines
  const rest = lines.slice(sharedAtStart)
  const sharedAtEnd = sharedLineCount(rest.toReversed(), told.toReversed())
  const own = sharedAtEnd < MIN_REPLACED_LINES ? rest : [...rest.slice(0, -sharedAtEnd), 'The rest is the same too.']
  return [`The run ${rest.length > 0 ? 'starts' : 'is the same'} as for ${placeText(place)}.`, ...own]
}

export function withRunsToldOnce(causes: readonly CauseGroup[]): readonly CauseGroup[] {
  const firstOfCheck = new Map<string, Finding>()
  return causes.map((cause) => {
    const [finding, ...others] = cause.findings as readonly [Finding, ...Finding[]]
    if (!finding.brief) return cause
    const check = `${finding.place.file} ${finding.object}`
    const first = firstOfCheck.get(check)
    if (first) return { ...cause, findings: [{ ...finding, brief: withoutToldLines(finding.brief, first) }, ...others] }
    firstOfCheck.set(check, finding)
    return cause
  })
}
