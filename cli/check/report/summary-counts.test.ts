/** The lines that sum up a report say what they count, and their numbers add up. */
import { expect, test } from 'vitest'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { deployedLines } from '../../../engine/check/report/wording/deployed-wording.ts'
import { scopeText } from '../../../engine/check/report/wording/wording.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { reportText } from './text.ts'

const place = { file: 'web.yaml', line: 1, column: 1 }

const application = (name: string, more = {}) => ({
  name,
  type: 'kustomize',
  path: name,
  nodes: 3,
  objects: [{ object: 'Deployment default/web', place, verdict: 'ready' }],
  findings: [],
  assumptions: [],
  scenarios: [],
  ...more,
})

const reportOf = (...applications): Report => ({
  files: 1,
  seed: 1,
  applications,
  checks: [],
  findings: [],
  skipped: [],
})

const deployedFrom = (root: string) => ({ environment: root, evidence: { type: 'gitops-root', root } })

const GUESS = { topic: 'input', subject: 'git.example.com/shop', message: 'it was taken for this repository; list it' }

test.each([
  ['the values are encrypted', 'the values are encrypted'],
  [GUESS.message, 'git.example.com/shop: it was taken for this repository'],
])('an application that may be deployed differently is listed with the reason: %s', (reason, clause) => {
  const doubts = [{ about: 'content', reason }]
  const report = reportOf(application('shop', { ...deployedFrom('prod'), doubts, assumptions: [GUESS] }))
  expect(deployedLines(report)).toEqual([`Checked, but may be deployed differently: shop (${clause}).`])
})

test('a list that is cut short counts the remaining applications, not their groups or names', () => {
  const names = ['Kustomization flux-system/flux-system', 'Kustomization flux-system/tea-shop-frontend']
  const roots = ['clusters/prod', 'clusters/staging', 'clusters/test']
  const report = reportOf(...roots.flatMap((root) => names.map((name) => application(name, deployedFrom(root)))))
  expect(deployedLines(report)).toEqual(['Deployed: 2 applications (the GitOps root clusters/prod) and 4 more.'])
  const text = reportText(report, { color: false, readSource: () => undefined })
  expect(text).toMatch(/^6 applications passed .*: Kustomization \S+ and 5 more\.$/m)
})

test.each([
  [['Deployment'], '1 not ready (seed'],
  [['Deployment', 'Service', 'PersistentVolumeClaim'], '1 not ready, along with 2 other objects (seed'],
  [['Service'], '1 other object not ready (seed'],
])('workloads that are not ready are counted apart from other objects: %j', (unready, expected) => {
  const objects = ['Deployment', 'Service', 'PersistentVolumeClaim'].map((kind) => ({
    object: `${kind} default/web`,
    place,
    verdict: unready.includes(kind) ? 'not ready' : 'ready',
  }))
  expect(scopeText(reportOf(application('web', { objects })))).toContain(`1 workload on 3 nodes: ${expected}`)
})

const VALID = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'
const INVALID = '{apiVersion: v1, kind: ConfigMap, metadata: {name: A_b}}'
const NO_SCHEMA = '{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}'
const FAILS_SCHEMA = '{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: a}, spec: {secretName: 1}}'

test.each([
  ['2 objects (1 rejected, 1 not validated)', [INVALID, NO_SCHEMA]],
  ['3 objects (2 rejected)', [VALID, INVALID, FAILS_SCHEMA]],
  ['1 object (1 rejected)', [INVALID]],
  ['1 object', [VALID]],
])('a rejected object counts as checked: %s', async (expected, objects) => {
  const report = await checkFiles({ 'a.yaml': objects.join('\n---\n') }, '.', '--static')
  expect(scopeText(report)).toContain(`Checked ${expected} from 1 file`)
})
