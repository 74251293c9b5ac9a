/** Tiny applications for the questions of `kubefold risks`, and a test of the answers that it offers. */

import { expect } from 'vitest'
import type { Risk } from '../../engine/check/model/risks/risk-report.ts'
import type { ExperimentFamily } from '../../engine/check/risks/experiment/experiment.ts'
import type { FoundRisks } from '../../engine/check/risks/search-risks.ts'
import { connectionLimits } from '../../engine/check/risks/unknowns/connection-limit.ts'
import { UNKNOWN_FAMILIES } from '../../engine/check/risks/unknowns/experiments.ts'
import { growingLoad } from '../../engine/check/risks/unknowns/growing-load.ts'
import { fullHeaps } from '../../engine/check/risks/unknowns/heap.ts'
import { probeDependencies } from '../../engine/check/risks/unknowns/probe-dependencies.ts'
import { slowShutdowns } from '../../engine/check/risks/unknowns/slow-shutdown.ts'
import { slowStarts } from '../../engine/check/risks/unknowns/slow-start.ts'
import { startupCpu } from '../../engine/check/risks/unknowns/startup-cpu.ts'
import { strictProbes } from '../../engine/check/risks/unknowns/strict-probes.ts'
import { expectSavedCheckToProve, risksIn } from './fixtures.ts'

interface Server {
  readonly port?: number
  readonly container?: object
  readonly pod?: object
  readonly spec?: object
}

/** A Deployment and its Service. */
export function server(name: string, { port = 8080, container, pod, spec }: Server = {}): readonly object[] {
  const labels = { app: name }
  const containers = [
    {
      name,
      image: `ghcr.io/acme/${name}:1`,
      ports: [{ containerPort: port }],
      lifecycle: { preStop: { sleep: { seconds: 5 } } },
      ...container,
    },
  ]
  const template = { metadata: { labels }, spec: { containers, ...pod } }
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { replicas: 2, selector: { matchLabels: labels }, template, ...spec },
    },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: labels, ports: [{ port }] } },
  ]
}

export const autoscaler = (name: string, maxReplicas: number, resource = 'cpu'): object => ({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  metadata: { name },
  spec: {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name },
    minReplicas: 2,
    maxReplicas,
    metrics: [
      { type: 'Resource', resource: { name: resource, target: { type: 'Utilization', averageUtilization: 70 } } },
    ],
  },
})

export const probe = (path: string, more: object = {}): object => ({ httpGet: { path, port: 8080 }, ...more })

type Files = Readonly<Record<string, string>>

export const filesOf = (...objects: readonly object[]): Files => ({
  'app.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n'),
})

const riskOfType = ({ report }: FoundRisks, type: string): Risk | undefined =>
  report.risks.find((one) => one.type === type)

/** Each of these types of risk comes from one family, so the others need not run. */
const FAMILY_BY_TYPE: Readonly<Record<string, ExperimentFamily>> = {
  'connection-limit': connectionLimits,
  capacity: growingLoad,
  'quota-blocks-autoscaler': growingLoad,
  memory: fullHeaps,
  'probe-calls-dependency': probeDependencies,
  'readiness-calls-dependency': probeDependencies,
  'slow-shutdown': slowShutdowns,
  'slow-start': slowStarts,
  'startup-cpu': startupCpu,
  'strict-liveness-probe': strictProbes,
}

function familiesFor(type: string): readonly ExperimentFamily[] {
  const family = FAMILY_BY_TYPE[type]!
  expect(UNKNOWN_FAMILIES).toContain(family)
  return [family]
}

export const untriedRisk = async (files: Files, type: string): Promise<Risk | undefined> =>
  riskOfType(await risksIn(files, { families: familiesFor(type), skipsFixTrials: true }), type)

/** The risk is shown, and its saved Check holds only with its fix. */
export async function provenRisk(files: Files, type: string): Promise<Risk> {
  const found = await risksIn(files, { families: familiesFor(type), showsAll: true })
  const risk = riskOfType(found, type)
  const conditional = found.report.experiments.filter(({ condition, verdict }) => condition || verdict === 'undecided')
  const results = conditional.map(({ trigger, verdict, reason = '' }) => `${trigger}: ${verdict} ${reason}`)
  expect(risk?.instances[0]?.fix, `${risk?.cause}; ${results.join('; ')}`).toBeDefined()
  await expectSavedCheckToProve(files, found, risk!)
  return risk!
}

/** With the lines for "yes" the risk is certain, and with those for "no" it is gone. */
export async function expectAnswersToDecide(files: Files, { type, condition }: Risk): Promise<void> {
  const answered = (lines: string) => untriedRisk({ ...files, 'kubefold.yaml': lines }, type)
  const certain = await answered(condition!.question!.yes)
  expect(certain).toBeDefined()
  expect(certain!.condition).toBeUndefined()
  expect(await answered(condition!.question!.no)).toBeUndefined()
}
