/**
 * Compares an umbrella chart (conditions, aliases, tags, globals, imports and a library chart) with the output of Helm
 * 4.2.0.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { cluster } from '../index.ts'
import { KUBERNETES_VERSION } from '../std/kubernetes-version.ts'

const { files, printed } = JSON.parse(readFileSync(join(import.meta.dirname, 'testdata/charts.json'), 'utf8')) as {
  readonly files: Readonly<Record<string, string>>
  readonly printed: Readonly<Record<string, string>>
}

/** The terminal does not preserve trailing spaces. */
const lines = (text: string): readonly string[] => text.split('\n').map((line) => line.trimEnd())

test('renders complete charts like Helm', () => {
  const { run } = cluster({ nodes: 1, files })
  const cases = Object.entries(printed)
  expect(cases.length).toBeGreaterThan(10)
  for (const [line, expected] of cases) {
    const words = line.split(' ').map((word) => `'${word}'`)
    const { out, err } = run(`helm template ${words.join(' ')}`)
    expect([line, ...lines((out + err).trimEnd())]).toEqual([line, ...lines(expected.trimEnd())])
  }
})

test('a hook with the policy hook-succeeded stays until the later hooks of its event have run', () => {
  const hook = (weight) =>
    `annotations: {helm.sh/hook: pre-install, helm.sh/hook-weight: "${weight}", helm.sh/hook-delete-policy: hook-succeeded}`
  const chart = {
    'a/Chart.yaml': '{apiVersion: v2, name: a, version: 1.0.0}',
    'a/templates/account.yaml': `{apiVersion: v1, kind: ServiceAccount, metadata: {name: setup, ${hook(1)}}}`,
    'a/templates/pod.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: setup, ${hook(2)}}, spec: {serviceAccountName: setup, restartPolicy: Never, containers: [{name: a, image: "busybox:1.37", command: ["true"]}]}}`,
  }
  const { run } = cluster({ nodes: 1, files: chart })
  expect(run('helm install a ./a').out).toContain('STATUS: deployed')
  expect(run('kubectl get serviceaccount setup').err).toContain('NotFound')
})

test('assumes the Kubernetes version of its own release, unless it asks the cluster', () => {
  const { run } = cluster({
    nodes: 1,
    files: {
      'c/Chart.yaml': '{apiVersion: v2, name: c, version: 1.0.0}',
      'c/templates/a.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  seen: {{ .Capabilities.KubeVersion.Version }} {{ .Capabilities.HelmVersion.KubeClientVersion }}\n',
    },
  })
  expect(run('helm version').out).toMatch(/Version:"v4\.2\.0".*KubeClientVersion:"v1\.36"/)
  expect(run('helm template c').out).toContain('seen: v1.36.0 v1.36')
  expect(run('helm install r ./c && helm get manifest r').out).toContain(`seen: ${KUBERNETES_VERSION} v1.36`)
})
