/** What the tables of the scenarios' rules share: a workload that passes every scenario, and the outcomes that are pinned with the findings. */
import { scenarioCoverageLines } from '../../engine/check/findings/scenarios/coverage-text.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import type { ScenarioResult, WorkloadOutcome } from '../../engine/check/model/runs/scenario-result.ts'
import { durationText } from '../../engine/check/model/runs/simulated-time.ts'
import { deployment, type Fields, type WorkloadShape } from '../../engine/check/rules/fixtures.ts'
import type { RuleInput, RuleTable } from './rule-tables.ts'

const SOUND_CONTAINER = {
  ports: [{ containerPort: 80 }],
  readinessProbe: { httpGet: { port: 80 } },
  lifecycle: { preStop: { sleep: { seconds: 5 } } },
}

/** Two replicas with a readinessProbe and a preStop hook, unless `shape` says otherwise. */
export const sound = (shape: WorkloadShape = {}, workload = deployment): Fields =>
  workload({ replicas: 2, ...shape, main: { ...SOUND_CONTAINER, ...shape.main } })

export const inScenario = (names: string, objects: readonly object[], config?: object): Partial<RuleInput> => ({
  objects,
  flags: ['--scenarios', names],
  ...(config && { config }),
})

export const nodePools = (...nodes: readonly object[]): object => ({ cluster: { nodes } })

/** The rule of kubefold.yaml for the image of `sound`. */
export const webImage = (rule: object): object => ({ images: [{ match: 'example.com/web', ...rule }] })

const answerText = (answer: boolean | undefined): string => (answer === undefined ? 'not judged' : String(answer))

function outcomeLine({ workload, staysAvailable, finishes, outage, isOutageOngoing, cause }: WorkloadOutcome): string {
  const parts = [`available: ${answerText(staysAvailable)}`, `finishes: ${answerText(finishes)}`]
  if (outage > 0) parts.push(`outage: ${isOutageOngoing ? 'over ' : ''}${durationText(outage)}`)
  if (cause) parts.push(cause)
  return `${workload}: ${parts.join(', ')}`
}

const resultLines = ({ scenario, skipped, workloads }: ScenarioResult): readonly string[] =>
  skipped
    ? [`${scenario} is skipped: ${skipped}`]
    : workloads.map((outcome) => `${scenario} of ${outcomeLine(outcome)}`)

const outcomeLines = ({ applications }: Report): readonly string[] =>
  applications.flatMap(({ scenarios }) => [...scenarios.flatMap(resultLines), ...scenarioCoverageLines(scenarios)])

export const scenarioTable = (name: string): RuleTable => ({
  rules: ['scenario-'],
  wording: `wording/${name}.txt`,
  details: outcomeLines,
})
