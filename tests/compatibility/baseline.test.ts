/** A baseline of every released format keeps accepting its findings. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { check } from '../../engine/index.ts'

const fixture = (name: string) => readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8')

test('a baseline of format 1', () => {
  const files = { 'app.yaml': fixture('baseline-1-input.yaml'), 'baseline.json': fixture('baseline-1.json') }
  expect(check({ files }, { static: true }).exit).toBe(1)
  const accepted = [{ ruleName: 'invalid-manifest' }, { ruleName: 'latest-tag' }]
  expect(check({ files }, { static: true, baseline: 'baseline.json' })).toMatchObject({
    exit: 0,
    findings: [],
    accepted,
  })
})

test('an invalid name in a reference stays accepted, although another rule reports it', () => {
  const settingsIn = (namespace) =>
    `---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings, namespace: ${namespace}}\n`
  const files = {
    'app.yaml': settingsIn('Team_A') + settingsIn('default'),
    'baseline.json': fixture('baseline-1-invalid-name.json'),
  }
  expect(check({ files }, { static: true }).exit).toBe(1)
  expect(check({ files }, { static: true, baseline: 'baseline.json' })).toMatchObject({
    exit: 0,
    accepted: [{ ruleName: 'missing-object' }],
  })
})

const WITH_PIPELINE = { 'app.yaml': fixture('baseline-1-input.yaml'), 'deploy.sh': 'kubectl apply -n shop -f app.yaml' }

test.each([
  ['baseline-1.json', 'default', [{ ruleName: 'stale-baseline', severity: 'note' }]],
  ['baseline-2.json', 'shop', []],
  ['baseline-3.json', 'shop', []],
])('%s matches in a repository whose script sets a namespace', (name, namespace, findings) => {
  const report = check({ files: { ...WITH_PIPELINE, [name]: fixture(name) } }, { static: true, baseline: name })
  expect(report).toMatchObject({ exit: 0, findings })
  expect(report.accepted.map(({ object }) => object)).toEqual(Array(2).fill(expect.stringContaining(` ${namespace}/`)))
})

test.each([
  ['format 2', fixture('baseline-2.json').replaceAll(' shop/', ' default/'), [{ ruleName: 'stale-baseline' }]],
  ['format 3', fixture('baseline-3.json'), []],
])('a baseline of %s matches if a script that is named like a test sets a namespace', (_format, baseline, findings) => {
  const { 'deploy.sh': script, ...manifests } = WITH_PIPELINE
  const files = { ...manifests, 'e2e.sh': script, 'baseline.json': baseline }
  const report = check({ files }, { static: true, baseline: 'baseline.json' })
  expect(report).toMatchObject({ exit: 0, findings })
  expect(report.accepted).toHaveLength(2)
})

test.each([
  ['baseline-2.json', 'default'],
  ['baseline-3.json', 'monitoring'],
])('with %s, a chart for Helmfile is rendered in the namespace %s', (name, namespace) => {
  const files = {
    'helmfile.yaml': 'releases: []',
    'agent/Chart.yaml': 'apiVersion: v2\nname: agent\nversion: 1.0.0\n',
    'agent/templates/map.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: agent}}',
    'agent/templates/pod.yaml':
      "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: monitoring}, spec: {containers: [{name: a, image: 'acme/a:1'}]}}",
    [name]: fixture(name),
  }
  const { objects } = check({ files }, { static: true, baseline: name })
  expect(objects.map(({ object }) => object)).toContain(`ConfigMap ${namespace}/agent`)
})

test.each([
  ['baseline-3-not-ready.json', 'port: 8080', 0],
  ['baseline-4.json', 'port: 8080', 0],
  ['baseline-4.json', 'port: 80, path: /missing', 1],
])('with %s, a Pod whose probe has "%s" gives the exit code %i', (name, probe, exit) => {
  const files = { 'app.yaml': fixture('baseline-4-input.yaml').replace('port: 8080', probe), [name]: fixture(name) }
  expect(check({ files }, { baseline: name }).exit).toBe(exit)
})
