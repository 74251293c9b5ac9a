/** A Check whose input has one workload that a fault breaks never holds, however its runs are limited. */
import fc from 'fast-check'
import { expect } from 'vitest'
import { runChecks } from '../../engine/check/checks/run-checks.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import '../../engine/parts/index.ts'
import { fuzz } from './fuzz.ts'

interface Workload {
  readonly kind: 'Deployment' | 'StatefulSet' | 'DaemonSet' | 'Pod'
  readonly replicas: number
}

function manifestOf({ kind, replicas }: Workload, name: string, node?: string): string {
  const labels = { app: name }
  const nodeSelector = node && { 'kubernetes.io/hostname': node }
  const spec = { nodeSelector, containers: [{ name: 'main', image: 'nginx:1.27' }] }
  if (kind === 'Pod') return JSON.stringify({ apiVersion: 'v1', kind, metadata: { name, labels }, spec })
  const size = kind === 'DaemonSet' ? {} : { replicas }
  const workloadSpec = { ...size, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } }
  return JSON.stringify({ apiVersion: 'apps/v1', kind, metadata: { name }, spec: workloadSpec })
}

const kinds = fc.constantFrom<Workload['kind']>('Deployment', 'StatefulSet', 'DaemonSet', 'Pod')
const limit = fc.option(fc.integer({ min: 1, max: 12 }), { nil: undefined, freq: 2 })

const inputs = fc.record({
  others: fc.array(fc.record({ kind: kinds, replicas: fc.integer({ min: 1, max: 4 }) }), { maxLength: 3 }),
  weakKind: kinds,
  // The targets of a fault are in the order of their names, and the other workloads are named m0, m1 and m2.
  weakName: fc.constantFrom('a', 'm1x', 'z'),
  weakNode: fc.constantFrom('node-1', 'node-2', 'node-3'),
  isCreatedByStep: fc.boolean(),
  harmfulFault: fc.constantFrom('PodDeletion', 'ContainerCrash', 'NodeCrash'),
  harmlessFaults: fc.subarray(['NetworkPartition', 'KubeletCrash']),
  runsInFile: limit,
  runs: limit,
  stopAfter: limit,
  seed: fc.integer({ min: 1, max: 3 }),
})

fuzz(
  'a Check with a weak workload never holds',
  inputs,
  ({ others, weakKind, weakName, weakNode, isCreatedByStep, harmfulFault, harmlessFaults, runsInFile, ...flags }) => {
    const weak = manifestOf({ kind: weakKind, replicas: 1 }, weakName, weakNode)
    const steps = [
      { after: '1s', run: 'date' },
      { after: '5s', name: 'created', run: 'kubectl apply -f weak.json && sleep 15' },
    ]
    const spec = {
      ...(isCreatedByStep && { steps }),
      runs: runsInFile,
      duration: '30s',
      faults: { kinds: [...harmlessFaults, harmfulFault], maxDuration: '5s' },
      expect: [
        {
          always: `runningPods().labelled('app=${weakName}').size() > 0`,
          after: isCreatedByStep ? 'created' : 'deployed',
        },
        {
          always: `pods.labelled('app=${weakName}').ready().size() > 0`,
          after: isCreatedByStep ? 'created' : 'deployed',
        },
      ],
    }
    const documents = [
      JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'weak' }, spec }),
      ...others.map((workload, index) => manifestOf(workload, `m${index}`)),
      ...(isCreatedByStep ? [] : [weak]),
    ]
    const text = documents.join('\n---\n')
    const files = memoryFiles({ 'check.yaml': text, 'weak.json': weak })
    const options = { ...flags, paths: ['.'], lints: {}, page: '', timeout: 900_000 }
    const { expectations, findings, counterexample } = runChecks(files, [{ path: 'check.yaml', text }], options)[0]!

    expect(expectations.map(({ verdict }) => verdict)).not.toContain('held')
    // The planted weakness is the reason, and not a mistake in the input.
    if (counterexample) expect(counterexample.steps.join()).toContain(`fault: ${harmfulFault}`)
    else expect(findings.map(({ cause }) => cause)).toContainEqual(expect.objectContaining({ type: 'too-few-runs' }))
    const isUnlimited = [runsInFile, flags.runs, flags.stopAfter].every((runs) => runs === undefined)
    if (isUnlimited) expect(counterexample).toBeDefined()
  },
  0.15,
)
