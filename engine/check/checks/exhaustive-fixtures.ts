/** Builders for the tests that start from a Check and its manifests, both given as objects. */

import { readManifests } from '../load/files/read-manifests.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import { type CheckOptions, environmentOfCheck } from './check-options.ts'
import type { CheckFile } from './file/check-file.ts'
import { readCheckFile } from './file/read-check.ts'
import { cachedDeployBySeed, initialStateOf } from './initial-state.ts'
import { inputSource } from './inputs/input-source.ts'
import { inputsFor } from './inputs/inputs.ts'
import type { InitialState } from './run/check-run.ts'
import { runCheck } from './run-check.ts'
import type { CaseFault } from './search/exhaustive/case.ts'
import { type Trace, traceOf } from './search/exhaustive/trace.ts'

export interface WorkloadFields {
  readonly kind?: 'Deployment' | 'StatefulSet'
  readonly replicas?: number
  /** Further fields of the workload's spec, of the Pod's spec and of its container. */
  readonly spec?: object
  readonly pod?: object
  readonly container?: object
}

export const imageOf = (name: string): string => `registry.example.com/${name}:1`

/** A workload with the label `app: NAME`, and its Service. */
export function workload(name: string, fields: WorkloadFields = {}): readonly object[] {
  const { kind = 'Deployment', replicas = 2 } = fields
  const labels = { app: name }
  const container = { name: 'main', image: imageOf(name), ports: [{ containerPort: 80 }], ...fields.container }
  const template = { metadata: { labels }, spec: { containers: [container], ...fields.pod } }
  const spec = { replicas, selector: { matchLabels: labels }, template, ...fields.spec }
  return [
    { apiVersion: 'apps/v1', kind, metadata: { name }, spec },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: labels, ports: [{ port: 80 }] } },
  ]
}

export const checkText = (spec: object, objects: readonly object[]): string =>
  [{ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'a' }, spec }, ...objects]
    .map((document) => JSON.stringify(document))
    .join('\n---\n')

/** The options with which `runCheck` runs a Check whose manifests are `objects`. `files` lie beside it. */
export function checkOptionsFor(
  spec: object,
  objects: readonly object[],
  files: Readonly<Record<string, string>> = {},
): CheckOptions {
  const text = checkText({ lints: { all: 'off' }, ...spec }, objects)
  const documents = readManifests(text, 'check.yaml').manifests
  const source = inputSource(memoryFiles({ ...files, 'check.yaml': text }), documents[0]!, documents)
  return { manifest: documents[0]!, inputsOf: (check) => inputsFor(check, source), seed: 1 }
}

export const runCheckOf = (
  spec: object,
  objects: readonly object[],
  options: Partial<CheckOptions> = {},
): CheckResult => runCheck({ ...checkOptionsFor(spec, objects), ...options })

/** One short run on one node. Its expectation always holds, unless `spec` has others. */
export const runBriefly = (spec: object, objects: readonly object[] = []): CheckResult =>
  runCheckOf({ cluster: 'one-node', runs: 1, duration: '1s', expect: [{ always: 'true' }], ...spec }, objects)

/** Deploys the manifests and makes no run. */
export function deployedCheckOf(spec: object, objects: readonly object[]): { check: CheckFile; initial: InitialState } {
  const options = checkOptionsFor({ expect: [{ always: 'true' }], ...spec }, objects)
  const { check, errors } = readCheckFile(options.manifest.object)
  if (!check) throw new Error(errors.map(({ message }) => message).join('\n'))
  const deploy = cachedDeployBySeed(check, options.inputsOf(check), {
    ...options,
    environment: environmentOfCheck(check),
  })
  return { check, initial: initialStateOf(deploy(1)) }
}

/** The trace of a short run on two nodes, with these generated faults. */
export function traceOfCheck(spec: object, objects: readonly object[], faults: readonly CaseFault[] = []): Trace {
  const defaults = { nodes: [{ count: 2 }], duration: '3s', faults: { search: 'exhaustive' } }
  const { check, initial } = deployedCheckOf({ ...defaults, ...spec }, objects)
  return traceOf(check, initial, { seed: 1, startups: {}, faults })
}

/** For example, `manifest('v1', 'ConfigMap', 'a', { data })`. */
export const manifest = (apiVersion: string, kind: string, name: string, fields: object = {}): object => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
})

/** The CEL expression for the number of ready Pods of `workload(app)`. */
export const readyPodCount = (app: string): string => `pods.labelled('app=${app}').ready().size()`
