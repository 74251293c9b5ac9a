/** Builders for the tests of Checks with traffic. */

import { readConfig } from '../../config/read.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { findingText } from '../../model/findings/finding.ts'
import type { CheckResult, Verdict } from '../../model/results/check-result.ts'
import { inputSource } from '../inputs/input-source.ts'
import { inputsFor } from '../inputs/inputs.ts'
import { runCheck } from '../run-check.ts'

interface ServerYamlOptions {
  readonly replicas?: number
  readonly port?: number
  readonly image?: string
  /** Further fields of the container, and of the Pod's spec. */
  readonly container?: string
  readonly pod?: string
  readonly sidecar?: string
}

/** A Deployment of `acme/NAME:1`, and its Service. */
export function serverYaml(name: string, options: ServerYamlOptions = {}): string {
  const { replicas = 2, port = 80, image = `acme/${name}:1`, container = '', pod = '', sidecar = '' } = options
  return `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: '${image}', ports: [{containerPort: ${port}}], ${container}}, ${sidecar}], ${pod}}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}}
`
}

export const SHOP_INGRESS = `---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  rules:
  - host: shop.example
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
`

export const autoscalerYaml = (metric: string): string => `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 10, metrics: [${metric}]}
`

export const HALF_A_CORE = 'resources: {limits: {cpu: 500m}}'

export interface TrafficCheckResult extends CheckResult {
  readonly verdicts: readonly Verdict[]
  readonly text: string
  /** The last line of the timeline of a counterexample. */
  readonly observed: string | undefined
}

/** `fields` are those of the spec, in YAML. Each has one line, and the first is on line 5. */
export function runTrafficCheck(
  fields: Readonly<Record<string, string>>,
  manifests = serverYaml('web'),
  configText = '',
  options: { readonly recordsPlaybacks?: boolean } = {},
): TrafficCheckResult {
  const lines = Object.entries({ ...fields, runs: fields.runs ?? '1', lints: '{all: off}' }).map(
    ([name, value]) => `  ${name}: ${value}\n`,
  )
  const text = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n${lines.join('')}${manifests}`
  const documents = readManifests(text, 'check.yaml').manifests
  const source = inputSource(memoryFiles({ 'check.yaml': text }), documents[0]!, documents)
  const read = readConfig(configText)
  if ('findings' in read) throw new Error(read.findings.map(findingText).join('\n'))
  const environment = { config: read.config, existing: [] }
  const result = runCheck({
    manifest: documents[0]!,
    inputsOf: (check) => inputsFor(check, source),
    seed: 1,
    environment,
    ...options,
  })
  return {
    ...result,
    verdicts: result.expectations.map(({ verdict }) => verdict),
    text: result.findings.map(findingText).join('\n'),
    observed: result.counterexample?.timeline.find(({ isViolation }) => isViolation)?.message,
  }
}

export const shopTraffic = (rate: string, fields = '', url = 'http://web/'): string =>
  `[{name: shop, url: '${url}', rate: ${rate}, ${fields}}]`

export const alwaysYaml = (...conditions: readonly string[]): string =>
  JSON.stringify(conditions.map((always) => ({ always })))

/** The text of a report for a file snapshot. The generated names of Pods and ReplicaSets are shortened. */
export const snapshotText = (report: string): string =>
  `${report.replace(/-[b-df-hj-np-tv-z\d]{8,10}(-\w{5})?\b/g, '-…')}\n`
