/** Says what `kubefold risks --fix` leaves for the user to write. */
import { mergePatchLines } from '../../engine/check/fixes/patch/merge-patch.ts'
import type { Risk, RiskInstance, RiskReport } from '../../engine/check/model/risks/risk-report.ts'
import { adviceOf, isFixWritable, lineText, ruleText } from '../../engine/check/report/risks/wording.ts'
import type { ExaminedRisks } from '../../engine/check/risks/find-risks.ts'

type Found = Pick<ExaminedRisks, 'report' | 'fixes' | 'secrets'>

const PROBE_OUTLINE = [
  'Add this to the container, with the path and the port of your program:',
  '  readinessProbe: {httpGet: {path: PATH, port: PORT}}',
]

/** Only the search before the edits has tried the fixes that need a decision. */
function adviceLines({ report, fixes, secrets }: Found, risk: Risk, instance: RiskInstance): readonly string[] {
  const index = report.risks.findIndex(({ type, condition }) => type === risk.type && !condition)
  const tried = report.risks[index]?.instances.filter(({ fix }) => fix) ?? []
  const position = tried.findIndex(({ object, fix }) => object === instance.object && fix!.needsDecision)
  const advice = adviceOf(risk, tried[position] ?? instance)
  const text = advice ? `${advice.label} ${advice.text}` : `No fix was found for this cause: ${instance.cause}.`
  const fix = fixes[index]?.[position]
  if (!fix) return [text, ...(risk.type === 'no-readiness-probe' ? PROBE_OUTLINE : [])]
  return [text, 'Begin with this YAML:', ...mergePatchLines(fix.changes, secrets).map((line) => `  ${line}`)]
}

/**
 * A tried fix or a missing readiness probe comes with YAML to begin from.
 * @param remaining The report on the files as they are now. A patch that could not be written is reported elsewhere.
 */
export function leftToWriteLines(found: Found, remaining: RiskReport): readonly string[] {
  const lines = remaining.risks
    .filter(({ condition }) => !condition)
    .flatMap((risk) =>
      risk.instances
        .filter((one) => !isFixWritable(one))
        .flatMap((one) => [
          `- ${one.name}, at ${lineText(one.place)} ${ruleText(risk)}`,
          ...adviceLines(found, risk, one).map((line) => `  ${line}`),
        ]),
    )
  return lines.length > 0 ? ['', 'Left for you to write. These risks remain until you do:', ...lines] : []
}
