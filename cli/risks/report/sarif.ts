/**
 * The report of risks in SARIF. A rule is a kind of cause, and a result is one object that has it.
 *
 * The id of a rule is `risk/TYPE`. A `severity` in the Config overrides the level of its results.
 */

import type { Severity } from '../../../engine/check/model/findings/finding.ts'
import type { Risk, RiskInstance, RiskReport } from '../../../engine/check/model/risks/risk-report.ts'
import type { RiskRun } from '../../../engine/check/model/risks/risk-run.ts'
import { assumptionText } from '../../../engine/check/report/results/phrases.ts'
import { applicationText } from '../../../engine/check/report/risks/application-wording.ts'
import { caveatLines, notReadyLines } from '../../../engine/check/report/risks/caveats.ts'
import type { Statement } from '../../../engine/check/report/risks/run-wording.ts'
import type { RiskVerdict } from '../../../engine/check/report/risks/verdict.ts'
import { adviceOf, instanceSentence, questionText, worstText } from '../../../engine/check/report/risks/wording.ts'
import { unique } from '../../../engine/std/lists.ts'
import { portablePath } from '../../check/report/paths.ts'
import { fingerprintsOf, location, message, sarifLog } from '../../check/report/sarif-syntax.ts'
import { printable } from '../../process/printable.ts'

const ruleIdOf = (type: string): string => `risk/${type}`

function descriptor(type: string) {
  const description = message(`A simulated operation or fault did harm, and its cause is of the kind "${type}".`)
  return {
    id: ruleIdOf(type),
    shortDescription: message(`Risk of an outage: ${type.replaceAll('-', ' ')}`),
    fullDescription: description,
    help: message('Each result gives the harm and its trigger. To watch it, run: kubefold risks --report risks.html'),
    properties: { tags: ['kubernetes', 'reliability'] },
  }
}

export function levelOf(risk: Risk, { failingRisks }: RiskVerdict): Severity {
  if (risk.severity) return risk.severity
  if (risk.condition) return 'note'
  return failingRisks.includes(risk) ? 'error' : 'warning'
}

export function resultText(report: RiskReport, risk: Risk, instance: RiskInstance): string {
  const advice = adviceOf(risk, instance)
  const question = risk.condition && instance === risk.instances[0] && questionText(risk.condition)
  const lines = [
    instanceSentence(report, instance),
    worstText(instance),
    advice && `${advice.label} ${advice.text}`,
    question,
  ]
  return lines.flatMap((line) => (line ? printable(line) : [])).join('\n')
}

const notification = (level: string, text: string) => ({ level, message: message(printable(text)) })

export function risksSarif({ reports }: RiskRun, verdict: RiskVerdict, statements: readonly Statement[]): string {
  const found = reports.flatMap((report) =>
    report.risks.flatMap((risk) => risk.instances.map((instance) => ({ report, risk, instance }))),
  )
  const types = unique(found.map(({ risk }) => risk.type))
  const fingerprints = fingerprintsOf(
    found.map(({ risk, instance }) => [ruleIdOf(risk.type), portablePath(instance.place.file), instance.object]),
  )
  const notes = [
    ...reports.flatMap((report) => [
      applicationText(report),
      ...caveatLines(report),
      ...report.assumptions.map(assumptionText),
    ]),
    ...statements.map(({ text, items = [] }) => [text, ...items].join(' ')),
  ]
  const toolExecutionNotifications = [
    ...reports.flatMap((report) => notReadyLines(report)).map((line) => notification('warning', line)),
    ...notes.filter(Boolean).map((line) => notification('note', line)),
  ]
  return sarifLog({
    // Under the name of `kubefold check`, code scanning would take an upload as the fix of that command's results.
    tool: { driver: { name: 'kubefold risks', rules: types.map(descriptor) } },
    invocations: [{ executionSuccessful: true, exitCode: verdict.exit, toolExecutionNotifications }],
    properties: {
      survives: reports[0]!.survives.filter((category) => reports.every(({ survives }) => survives.includes(category))),
    },
    columnKind: 'utf16CodeUnits',
    results: found.map(({ report, risk, instance }, index) => ({
      ruleId: ruleIdOf(risk.type),
      ruleIndex: types.indexOf(risk.type),
      level: levelOf(risk, verdict),
      message: message(resultText(report, risk, instance)),
      locations: [location(instance.place)],
      partialFingerprints: { 'kubefold/v1': fingerprints[index] },
      properties: { harm: instance.harm.type, conditional: risk.condition !== undefined },
    })),
  })
}
