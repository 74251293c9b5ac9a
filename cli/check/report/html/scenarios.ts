/** Renders the Scenarios section of the HTML report: the outcome for each workload, and its replicas over time. */

import type { ComponentChildren } from 'preact'
import { el } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import { scenarioCoverageLines } from '../../../../engine/check/findings/scenarios/coverage-text.ts'
import type { ApplicationResult, Report } from '../../../../engine/check/model/results/report.ts'
import type { WorkloadOutcome } from '../../../../engine/check/model/runs/scenario-result.ts'
import { scenariosRestOn } from '../../../../engine/check/report/results/rests-on.ts'
import {
  isDisrupted,
  nameInEnvironment,
  outcomeText,
  restsOnLines,
  SCENARIO_LEGEND,
  scenarioTable,
} from '../../../../engine/check/report/wording/wording.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { badge, list, panel, type Section, table } from './elements.ts'
import { replicaCharts } from './replica-chart.ts'

const MAX_OPEN = 2

function outcomeCell(outcome: WorkloadOutcome | undefined): ComponentChildren {
  const text = outcome ? outcomeText(outcome) : '-'
  return [
    outcome && text !== '-' ? badge(isDisrupted(outcome) ? 'bad' : 'good', text) : text,
    outcome?.cause && [' ', el('span.aside', outcome.cause)],
  ]
}

const disruptionsOf = ({ scenarios }: ApplicationResult): number =>
  scenarios.flatMap(({ workloads }) => workloads).filter(isDisrupted).length

function overallResult(disruptions: number, workloads: number): { readonly tone: Tone; readonly result: string } {
  if (disruptions > 0) return { tone: 'bad', result: counted(disruptions, 'disruption') }
  return workloads > 0 ? { tone: 'good', result: 'no disruption' } : { tone: 'neutral', result: 'skipped' }
}

function scenarioPanel(application: ApplicationResult, index: number): ComponentChildren {
  const { name, environment, scenarios, assumptions } = application
  const { columns, rows } = scenarioTable(scenarios)
  const { tone, result } = overallResult(disruptionsOf(application), rows.length)
  const body = rows.map(({ workload, cells }) => [workload, ...cells.map(outcomeCell)])
  return panel(
    {
      tone,
      isOpen: index < MAX_OPEN,
      title: [badge(tone, result), ' ', el('b', nameInEnvironment(name, environment))],
    },
    rows.length > 0 && el('p.aside', `Each cell: ${SCENARIO_LEGEND}`),
    table(`Scenarios for ${name}`, ['Workload', ...columns], body),
    scenarioCoverageLines(scenarios, true).map((line) => el('p', line)),
    restsOnLines(scenariosRestOn(scenarios, assumptions)).map((line) => el('p.aside', line)),
    list(scenarios.flatMap(({ scenario, skipped }) => (skipped ? [`Skipped ${scenario}: ${skipped}`] : []))),
    scenarios.map(({ scenario, availability }) => replicaCharts(`Replicas during ${scenario}`, availability)),
  )
}

export function scenariosSection({ applications }: Report): Section {
  const tested = applications
    .filter(({ scenarios }) => scenarios.some(({ skipped, workloads }) => skipped || workloads.length > 0))
    .sort((one, other) => disruptionsOf(other) - disruptionsOf(one))
  const names = new Set(tested.flatMap(({ scenarios }) => scenarios.map(({ scenario }) => scenario)))
  return { title: 'Scenarios', count: names.size, content: tested.map(scenarioPanel) }
}
