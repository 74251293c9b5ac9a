/** Checks that describe upgrades: how their manifests are installed, and which files their steps get. */
import { describe, expect, test } from 'vitest'
import { packChart } from '../../helm/archive.ts'
import { loadChart } from '../../helm/chart/chart.ts'
import { bytesIn } from '../../std/ustar.ts'
import { describeCheckInput } from '../findings/checks/invalid-check-input.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { findingText } from '../model/findings/finding.ts'
import { readCheckFile } from './file/read-check.ts'
import { inputSource } from './inputs/input-source.ts'
import { inputsFor } from './inputs/inputs.ts'
import { runCheck } from './run-check.ts'
import '../../parts/index.ts'

function checkOf(spec, tree) {
  const full = {
    runs: 1,
    duration: '20s',
    cluster: 'one-node',
    lints: { all: 'off' },
    expect: [{ always: 'true' }],
    ...spec,
  }
  const text = JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'a' }, spec: full })
  const documents = readManifests(text, 'ci/check.yaml').manifests
  return { manifest: documents[0], inputsOf: (check) => inputsFor(check, inputSource(tree, documents[0], documents)) }
}

const findings = (spec, files) => runCheck({ ...checkOf(spec, memoryFiles(files)), seed: 1 }).findings.map(findingText)

const steps = (...scripts) => scripts.map((run) => ({ run, after: '1s' }))

function inputs(script, tree) {
  const { manifest, inputsOf } = checkOf({ steps: steps(script) }, tree)
  return inputsOf(readCheckFile(manifest.object).check)
}

const configMap = (name, data, meta = '') =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: "${name}", ${meta} }, data: { ${data} } }\n`
const chartYaml = (name, version, more = '') => `{apiVersion: v2, name: ${name}, version: ${version}, ${more} }`
const prints = (command, expected) => `test "$(${command})" = '${expected}'`

describe('manifests', () => {
  test('a later kubectl apply removes the fields that its file lacks', () => {
    const files = { 'ci/v1/a.yaml': configMap('a', 'old: x'), 'ci/v2/a.yaml': configMap('a', 'new: x') }
    const run = steps('kubectl apply -f v2/', prints('kubectl get cm a -o jsonpath={.data}', '{"new":"x"}'))
    expect(findings({ manifests: ['v1/'], steps: run }, files)).toEqual([])
  })

  test('a chart is a release that a step can upgrade and roll back', () => {
    const main = configMap('{{ .Release.Name }}', 'v: "{{ .Chart.Version }} {{ .Values.a }} {{ .Values.b }}"')
    const files = {
      'ci/v1/Chart.yaml': chartYaml('shop', '1.0.0'),
      'ci/v1/templates/a.yaml': `${main}---\n${configMap('dropped', '')}`,
      'ci/v1/templates/hook.yaml': configMap('hook', '', 'annotations: {helm.sh/hook: post-rollback}'),
      'ci/v2/Chart.yaml': chartYaml(
        'shop',
        '2.0.0',
        'dependencies: [{name: lib, version: 1.0.0, repository: "file://../../lib"}]',
      ),
      'ci/v2/templates/a.yaml': main,
      'lib/Chart.yaml': chartYaml('lib', '1.0.0'),
      'lib/templates/a.yaml': configMap('lib', ''),
      'ci/prod.yaml': 'a: file',
    }
    const manifests = [{ chart: 'v1', release: 'web', namespace: 'prod', values: ['prod.yaml'], set: ['b=set'] }]
    const state = (expected) =>
      prints('kubectl get cm -n prod -o jsonpath="{.items[*].metadata.name} {.items[*].data.v}"', expected)
    const run = steps(
      `helm upgrade web ./v2 -n prod --reuse-values; ${state('kube-root-ca.crt lib web 2.0.0 file set')}`,
      `helm rollback web -n prod; ${state('dropped hook kube-root-ca.crt web 1.0.0 file set')}`,
    )
    expect(findings({ manifests, steps: run, expect: [{ always: 'ready' }] }, files)).toEqual([])
  })

  test('plain manifests may use the CRD and the ServiceAccount of a chart, which may also be an early hook', () => {
    const meta = (name, hook) => `metadata: {name: ${name}, annotations: {${hook ? `helm.sh/hook: ${hook}` : ''} } }`
    const account = (name, hook) => `{apiVersion: v1, kind: ServiceAccount, ${meta(name, hook)} }`
    const pod = (name, hook) =>
      `{apiVersion: v1, kind: Pod, ${meta(name, hook)}, spec: {serviceAccountName: ${name}, restartPolicy: Never, containers: [{name: a, image: "busybox:1.37", command: ["true"]}]} }`
    const files = {
      'ci/shop/Chart.yaml': chartYaml('shop', '1.0.0'),
      'ci/shop/crds/a.yaml':
        '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: as.a.io}, spec: {group: a.io, scope: Namespaced, names: {kind: A, plural: as}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}',
      'ci/shop/templates/a.yaml': [account('b'), account('a'), account('a', 'pre-install'), pod('a', 'pre-install')]
        .join('\n---\n')
        .replace('pre-install', 'pre-install, helm.sh/hook-weight: "-1"'),
      'ci/plain.yaml': `${pod('b')}\n---\n{apiVersion: a.io/v1, kind: A, metadata: {name: a}}`,
    }
    const run = steps('kubectl get as.a.io/a pod/b')
    expect(findings({ manifests: ['shop', 'plain.yaml'], steps: run }, files)).toEqual([])
  })

  test('a chart entry must name a chart', () => {
    expect(() => findings({ manifests: [{ chart: 'v1' }] }, { 'ci/v1/a.yaml': '' })).toThrow(
      'spec.manifests[0]: "ci/v1" is not a chart',
    )
  })
})

describe('the files of steps', () => {
  const raw = { 'Chart.yaml': chartYaml('packed', '1.0.0'), 'templates/a.yaml': configMap('packed', '') }
  const FILES = {
    'ci/a.yaml': configMap('a', ''),
    'ci/more values': 'a: 1',
    'ci/deploy/web/a.yaml': '',
    'ci/plain/.a.yaml': '',
    'ci/plain/.env': '',
    'ci/overlay/kustomization.yaml': '{resources: [../../base], configMapGenerator: [{name: env, envs: [.env]}]}',
    'ci/overlay/.env': 'A=1',
    'base/kustomization.yaml': 'resources: [a.yaml]',
    'base/a.yaml': configMap('base', ''),
    'ci/chart/Chart.yaml': chartYaml(
      'chart',
      '1.0.0',
      'dependencies: [{name: lib, version: 1.0.0, repository: "file://../lib"}]',
    ),
    'ci/lib/Chart.yaml': chartYaml('lib', '1.0.0'),
    'ci/packed.tgz': Uint8Array.from(bytesIn(packChart(loadChart(raw)))),
  }
  const tree = memoryFiles(FILES)

  test.each([
    ['kubectl apply --filename=a.yaml', ['a.yaml']],
    ['kubectl apply -f plain', ['plain/.a.yaml']],
    ['kubectl rollout restart deploy/web; kubectl logs -f deploy/web', []],
    [
      'helm install deploy chart --values="more values"',
      ['chart/Chart.yaml', 'chart/charts/lib/Chart.yaml', 'more values'],
    ],
    ['helm dependency build chart', ['chart/Chart.yaml', 'lib/Chart.yaml']],
    ['cd deploy && kubectl apply -f web', ['deploy/web/a.yaml']],
    ['for name in web; do kubectl apply -f deploy/$name; done', ['deploy/web/a.yaml']],
    ['kubectl create secret generic a --from-env-file plain/.env', ['plain/.env']],
    ['kubectl get cm -o yaml > new.yaml; kubectl apply -f new.yaml', []],
    ['helm create new; helm install a ./new', []],
    ['kubectl apply -f missing || true', []],
    ['kubectl apply -f add-ons', []],
  ])('%s', (script, expected) => {
    const { files, problems } = inputs(script, tree)
    expect(Object.keys(files).sort()).toEqual(expected)
    expect(problems).toEqual([])
  })

  test('an overlay, an archive and a chart with dependencies work in the terminal', () => {
    const run = steps(
      'kubectl apply -k overlay; helm install a packed.tgz; kubectl get cm base packed; helm dep build chart',
    )
    expect(findings({ steps: run }, FILES)).toEqual([])
  })

  test('a missing file is an error before anything runs', () => {
    expect(findings({ steps: steps('helm upgrade a ./chrat') }, FILES)).toEqual([
      expect.stringMatching(
        /error: Check a: the step names "chrat", but there is no file or folder "ci\/chrat"\n.*Did you mean "chart"/,
      ),
    ])
  })

  test('a path that may not be read is not copied', () => {
    const refusal = (path) => (path.startsWith('base') ? 'is outside the repository' : undefined)
    const guarded = { ...tree, refusal, stat: (path) => (refusal(path) ? undefined : tree.stat(path)) }
    const { files, problems } = inputs('kubectl apply -k overlay -f ../base/a.yaml', guarded)
    expect(Object.keys(files).sort()).toEqual(['overlay/.env', 'overlay/kustomization.yaml'])
    expect(problems.map(({ cause }) => describeCheckInput(cause).message)).toEqual([
      'the step names "base/a.yaml", which is outside the repository',
    ])
  })
})
