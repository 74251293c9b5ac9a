import { expect, test } from 'vitest'
import { configMap, deployment } from '../load/discovery/fixtures.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { allFindings } from '../report/results/findings.ts'
import { checkSources } from '../run.ts'

const chart = (template) =>
  memoryFiles(
    { 'shop/Chart.yaml': '{apiVersion: v2, name: shop, version: 1.0.0}', 'shop/templates/a.yaml': template },
    '/repo',
  )

function upgrade(before, after) {
  const input = { config: DEFAULT_CONFIG, paths: ['shop'] }
  const base = {
    ...input,
    info: { type: 'folder', name: 'old' },
    files: chart(before),
    reportedName: (path) => `old/${path}`,
  }
  const report = checkSources(chart(after), {
    ...input,
    base,
    seed: 1,
    timeout: 60_000,
    isStatic: true,
    lints: { all: false },
    page: '',
  })
  return {
    rules: allFindings(report).map(({ severity, rule }) => `${severity} ${rule}`),
    fixes: allFindings(report).map(({ fix }) => fix),
    objects: report.applications.flatMap(({ change }) => change.plan?.objects ?? []),
  }
}

test('an upgrade to a chart that renders nothing deletes the objects of the release', () => {
  expect(upgrade(configMap('a'), '').objects).toMatchObject([{ action: 'delete', object: 'ConfigMap default/a' }])
})

test('a chart that renders nothing in both revisions has no change', () => {
  expect(upgrade('', '# empty')).toEqual({ rules: [], fixes: [], objects: [] })
})

test('an upgrade removes a field that the chart no longer sets', () => {
  const { objects } = upgrade(deployment('web', 'nginx:1.27', 'workingDir: /a'), deployment('web'))
  expect(objects).toMatchObject([{ action: 'update', fields: [{ change: 'removed' }] }])
})

test('an object that was a hook cannot be adopted', () => {
  const hook = configMap('a').replace('name: a', 'name: a, annotations: {helm.sh/hook: pre-install}')
  expect(upgrade(hook, configMap('a')).rules).toEqual(['error upgrade-rejected'])
})

test('a hook may be repeated as an object of the release', () => {
  const hook = configMap('a').replace('name: a', 'name: a, annotations: {helm.sh/hook: pre-install}')
  expect(upgrade(`${hook}---\n${configMap('a')}`, `${hook}---\n${configMap('a', '{b: c}')}`).rules).toEqual([])
})

test('a chart that no longer renders rejects the upgrade, for certain only if no value could help', () => {
  expect(upgrade(configMap('a'), '{{ .Values.a.b }}').rules).toEqual(['error upgrade-rejected'])
  expect(upgrade(configMap('a'), '{{ required "set a" .Values.a }}').rules).toEqual([
    'warning upgrade-rejected',
    'warning change-not-checked',
  ])
})

// Confirmed with Helm 4.2 on Kubernetes v1.36.
test('server-side apply cannot switch a Deployment to the Recreate strategy', () => {
  const recreated = deployment('web').replace(/^spec:\n/m, 'spec:\n  strategy: {type: Recreate}\n')
  expect(upgrade(deployment('web'), recreated)).toMatchObject({
    rules: ['error upgrade-rejected'],
    fixes: [expect.stringContaining('"rollingUpdate":null')],
  })
})
