/** Workflow commands that make GitHub Actions show risks next to the code. */
import { headline } from '../../../engine/check/model/findings/finding.ts'
import { riskRuleName } from '../../../engine/check/model/findings/risk-rule.ts'
import type { RiskRun } from '../../../engine/check/model/risks/risk-run.ts'
import type { RiskVerdict } from '../../../engine/check/report/risks/verdict.ts'
import { unique } from '../../../engine/std/lists.ts'
import { annotationAt } from '../../check/report/github.ts'
import { hostedPlace } from '../../check/report/paths.ts'
import { printable } from '../../process/printable.ts'
import { levelOf, resultText } from './sarif.ts'

export function riskAnnotations({ reports, unusedExceptions }: RiskRun, verdict: RiskVerdict): readonly string[] {
  const ofRisks = reports.flatMap((report) =>
    report.risks
      .filter((risk, index) => index < report.shownRisks || verdict.failingRisks.includes(risk))
      .flatMap((risk) =>
        risk.instances.map((one) =>
          annotationAt(
            hostedPlace(one.place),
            levelOf(risk, verdict),
            riskRuleName(risk.type),
            resultText(report, risk, one),
          ),
        ),
      ),
  )
  const others = [...reports.flatMap(({ findings, untested = [] }) => [...findings, ...untested]), ...unusedExceptions]
  return unique([
    ...ofRisks,
    ...others.map((one) => annotationAt(hostedPlace(one.place), 'warning', one.rule, printable(headline(one)))),
  ])
}
