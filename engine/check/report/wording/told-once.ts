/** One run may break several expectations of a Check. The short report tells it for the first, and for the others only what differs. */
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { CauseGroup } from './causes.ts'

/** A reference takes a line itself. */
const MIN_REPLACED_LINES = 2

/** The number of lines with which both start. The times of a run are padded to its longest, so indentation does not count. */
function sharedLineCount(lines: readonly string[], told: readonly string[]): number {
  const difference = lines.findIndex((line, index) => line.trim() !== told[index]?.trim())
  return difference < 0 ? lines.length : difference
}

function withoutToldLines(lines: readonly string[], { brief: told = [], place }: Finding): readonly string[] {
  const start = sharedLineCount(lines, told)
  if (start < MIN_REPLACED_LINES) return lines
  const rest = lines.slice(start)
  const end = sharedLineCount(rest.toReversed(), told.toReversed())
  const own = end < MIN_REPLACED_LINES ? rest : [...rest.slice(0, -end), 'The rest is the same too.']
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
