/** Builds the small applications on which the tests of operations search for risks. */

import type { Risk } from '../../engine/check/model/risks/risk-report.ts'
import type { FoundRisks } from '../../engine/check/risks/search-risks.ts'

interface Settings {
  readonly replicas?: number
  readonly namespace?: string
  readonly container?: object
  readonly pod?: object
  readonly spec?: object
}

export const object = (apiVersion: string, kind: string, name: string, rest: object, namespace?: string): object => ({
  apiVersion,
  kind,
  metadata: { name, namespace },
  ...rest,
})

export const selectorOf = (app: string): object => ({ matchLabels: { app } })

/** Its replicas ask for different nodes, unless `pod` replaces that. */
export function deployment(name: string, { replicas = 2, namespace, container, pod, spec }: Settings = {}): object {
  const spreading = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' }
  const template = {
    metadata: { labels: { app: name } },
    spec: {
      containers: [{ name, image: `ghcr.io/acme/${name}:1`, ...container }],
      topologySpreadConstraints: [{ ...spreading, labelSelector: selectorOf(name) }],
      ...pod,
    },
  }
  return object(
    'apps/v1',
    'Deployment',
    name,
    { spec: { replicas, selector: selectorOf(name), template, ...spec } },
    namespace,
  )
}

export const service = (name: string, spec: object = {}, namespace?: string): object =>
  object(
    'v1',
    'Service',
    name,
    { spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 8080 }], ...spec } },
    namespace,
  )

export const budget = (name: string, spec: object = { maxUnavailable: 1 }, app = name): object =>
  object('policy/v1', 'PodDisruptionBudget', name, { spec: { selector: selectorOf(app), ...spec } })

/** A container that loses no request when it starts or stops. */
export const SERVER = {
  ports: [{ containerPort: 8080 }],
  readinessProbe: { httpGet: { path: '/ready', port: 8080 } },
  lifecycle: { preStop: { sleep: { seconds: 5 } } },
}

export const filesOf = (...objects: readonly object[]): Record<string, string> => ({
  'app.yaml': objects.map((one) => JSON.stringify(one)).join('\n---\n'),
})

export const riskOfType = ({ report }: FoundRisks, type: string): Risk | undefined =>
  report.risks.find((risk) => risk.type === type)

/** The objects that have the risk, each with its fix. */
export const fixesOfType = (found: FoundRisks, type: string): Record<string, string | undefined> =>
  Object.fromEntries(riskOfType(found, type)?.instances.map(({ name, fix }) => [name, fix?.summary]) ?? [])
