import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { formatYaml } from '../../../std/yaml.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { checkYaml } from '../fixtures.ts'
import { runChecks } from '../run-checks.ts'
import { namespaceWith, TWINS } from './fixtures.ts'

function run(spec: string, objects: readonly object[] = []) {
  const text = [checkYaml(spec), ...[namespaceWith(), ...objects].map((one) => formatYaml(one))].join('---\n')
  const flags = { paths: ['.'], seed: 1, lints: { all: false }, page: 'page' }
  const [result] = runChecks(memoryFiles({ 'check.yaml': text }), [{ path: 'check.yaml', text }], flags)
  return { ...result!, verdicts: result!.expectations.map(({ verdict }) => verdict) }
}

const BAN = 'generate: Pod, where: object.spec.hostPID, refused: true'

test('the counterexample is printed with its commands, and without the link of another violation', () => {
  const { where, holed } = TWINS['ephemeral containers']
  const { verdicts, findings } = run(
    `expect: [{generate: Pod, where: "${where}", refused: true}, {always: "false"}]`,
    holed,
  )
  expect(verdicts).toEqual(['broken', 'broken'])
  return expect(`${findings.at(-1)!.because!.join('\n')}\n`).toMatchFileSnapshot('testdata/ephemeral-container.txt')
})

test('objects are sent after the steps, and to every namespace unless one is named', () => {
  const steps = 'steps: [{run: kubectl label namespace shop pod-security.kubernetes.io/enforce=baseline}]'
  const expectations = `{${BAN}, namespace: shop, after: deployed}, {always: "true"}, {${BAN}}, {${BAN}, namespace: shop}`
  const result = run(`${steps}, expect: [${expectations}]`)
  expect(result.verdicts).toEqual(['broken', 'held', 'broken', 'held'])
  expect(result.expectations[3]!.saw).toEqual([{ kind: 'Pod', count: expect.toSatisfy((count) => count > 100) }])
})

test('a failed step and a policy engine leave the verdict open', () => {
  expect(run(`steps: [{run: "false"}], expect: [{${BAN}}]`).verdicts).toEqual(['undecided'])
  const kyverno = { apiVersion: 'kyverno.io/v1', kind: 'ClusterPolicy', metadata: { name: 'a' } }
  expect(run(`expect: [{${BAN}, namespace: shop}]`, [kyverno]).verdicts).toEqual(['undecided'])
})

test('a misspelt namespace is not reached', () => {
  expect(run(`expect: [{${BAN}, namespace: shpo}]`).verdicts).toEqual(['not reached'])
})

test.each([
  ['generate: Pood, refused: true', 'no kind "Pood"'],
  ['generate: Namespace, namespace: shop, refused: true', 'not namespaced'],
  ['generate: pods, where: object.spec.hostPid, refused: true', 'undefined field'],
  ['generate: Pod', 'exactly one of refused'],
  [`${BAN}, admitted: true`, 'exactly one of refused'],
  [`${BAN}, always: ready`, 'cannot be combined'],
  [`${BAN}, after: lastFault`, 'only before all steps'],
  ['always: ready, where: "true"', 'allowed only with'],
])('{%s} is an error', (fields, text) => {
  const { message } = run(`expect: [{${fields}}]`).findings.find(({ severity }) => severity === 'error')!
  expect(message).toContain(text)
})

test('the namespaces of manifests and steps are tried, even with the prefix kube-, and those of add-ons are not', () => {
  const where = "!(object.metadata.namespace in ['default', 'shop'])"
  const spec = `addOns: [local-path-storage], expect: [{generate: ConfigMap, where: "${where}", refused: true}]`
  const own = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-prometheus' } }
  expect(run(spec).verdicts).toEqual(['not reached'])
  expect(run(`steps: [{run: kubectl create namespace new}], ${spec}`).verdicts).toEqual(['broken'])
  expect(run(spec, [own]).verdicts).toEqual(['broken'])
})
