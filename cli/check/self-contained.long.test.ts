import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { withTargetCluster } from '../../engine/check/run.ts'
import { check as checkWithLibrary } from '../../engine/library/check.ts'
import { checkFiles } from '../../tests/helpers/check-files.ts'
import { parseFlags } from '../arguments/command.ts'
import { snapshotFor } from '../cluster/fixtures.ts'
import { requireOneCluster } from '../cluster/flags.ts'
import { check } from '../subcommands/check.ts'
import { repeatedFlagsOf } from './flags.ts'
import { exitCodeOf, formatReports, reportFiles, reportText } from './report/index.ts'

const FLAG = '--self-contained'
const FORMAT = { color: false, readSource: () => undefined }

const object = (kind: string, metadata: string, rest = '') =>
  `---\napiVersion: v1\nkind: ${kind}\nmetadata: {${metadata}}\n${rest}\n`
const reading = (reference: string, namespace = 'default') =>
  object(
    'Pod',
    `name: web, namespace: ${namespace}`,
    `spec: {containers: [{name: web, image: "acme/web:1", envFrom: [{${reference}: {name: db}}]}]}`,
  )
const claim = (field: string) =>
  object(
    'PersistentVolumeClaim',
    'name: data',
    `spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${field}}`,
  )
const objectsIn = (...namespaces: string[]) =>
  namespaces.map((namespace, index) => object('ConfigMap', `name: c${index}, namespace: ${namespace}`)).join('')

const NEEDS_SECRET = reading('secretRef')

const checked = (manifests: string, ...flags: string[]) =>
  checkFiles({ 'a.yaml': manifests }, '.', '--static', ...flags)
const missingIn = (report) =>
  allFindings(report)
    .filter(({ severity }) => severity === 'error')
    .map(({ message }) => /: (.+?) is not in/.exec(message)?.[1] ?? message)

test.each([
  ['a missing Secret', NEEDS_SECRET, ['Secret default/db']],
  ['a missing ConfigMap', reading('configMapRef'), ['ConfigMap default/db']],
  ['a defined Secret', NEEDS_SECRET + object('Secret', 'name: db', 'stringData: {a: b}'), []],
  ['a Secret of kube-system', `${objectsIn('default')}---\n${reading('secretRef', 'kube-system')}`, []],
  ['a Secret of an add-on in kube-system', reading('secretRef', 'kube-system'), ['Secret kube-system/db']],
  ['the default StorageClass', claim(''), []],
  ['a named StorageClass', claim('storageClassName: gp3'), []],
  ['the Namespace of the application', objectsIn('shop', 'kube-system'), []],
  ['a stray object', objectsIn('shop', 'shop', 'billing'), ['Namespace billing']],
  ['an object outside default', objectsIn('default', 'billing'), ['Namespace billing']],
  [
    'another Namespace than the defined one',
    object('Namespace', 'name: shop') + objectsIn('billing'),
    ['Namespace billing'],
  ],
  [
    'a custom resource',
    `${objectsIn('default')}---\n{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}`,
    [],
  ],
])('%s: a pass names the flag only if the flag would fail it', async (_name, manifests, missing) => {
  const closed = await checked(manifests, FLAG)
  expect(missingIn(closed)).toEqual(missing)
  expect(reportText(closed, FORMAT)).not.toContain(`add ${FLAG}`)
  expect(reportText(await checked(manifests), FORMAT).includes(`add ${FLAG}`)).toBe(missing.length > 0)
})

test('the verbose, Markdown and HTML reports name the flag too', async () => {
  const report = await checked(NEEDS_SECRET)
  const files = await formatReports(reportFiles('a.md,a.html'), report, 0, FORMAT)
  for (const text of [reportText(report, { ...FORMAT, verbose: true }), ...files]) expect(text).toContain(FLAG)
})

test('the Namespace of --namespace is no error, however few objects it has', async () => {
  const manifests = objectsIn('shop', 'default', 'default')
  expect(missingIn(await checked(manifests, FLAG, '--namespace', 'shop'))).toEqual([])
})

test.each([
  ['selfContained: false', []],
  ['selfContained: true', ['Secret default/db']],
  ['selfContained: true, assume: [Secret default/db]', []],
  ['selfContained: true, assume: [Secret default/db], existing: []', ['StorageClass gp3']],
])('cluster: {%s}', async (fields, missing) => {
  const files = { 'a.yaml': NEEDS_SECRET + claim('storageClassName: gp3'), 'kubefold.yaml': `cluster: {${fields}}` }
  expect(missingIn(await checkFiles(files, '.', '--static'))).toEqual(missing)
})

test.each([
  ['an old', NEEDS_SECRET, 0],
  ['a new', objectsIn('default'), 1],
])('with --base, %s missing object', async (_name, old, exit) => {
  const files = { 'old/a.yaml': old, 'new/a.yaml': NEEDS_SECRET + objectsIn('default') }
  expect(exitCodeOf(await checkFiles(files, 'new', '--base', 'old', '--static', FLAG))).toBe(exit)
})

test('a Check gets the flag', async () => {
  const spec = '---\n{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {expect: [{eventually: ready}]}}'
  const report = await checkFiles({ 'a.yaml': reading('secretRef', 'shop') + spec }, '.', '--runs', '1', FLAG)
  expect(missingIn(report)).toEqual(['Secret shop/db'])
})

test('the library and the commands that reproduce a finding have it', () => {
  expect(checkWithLibrary({ files: { 'a.yaml': NEEDS_SECRET } }, { static: true, selfContained: true }).exit).toBe(1)
  expect(repeatedFlagsOf(parseFlags(check, [FLAG]))).toContain(FLAG)
})

test('a real cluster contradicts the flag', async () => {
  expect(() => requireOneCluster(parseFlags(check, [FLAG, '--context', 'prod']))).toThrow('both describe the cluster')
  await expect(checked(NEEDS_SECRET, FLAG, '--snapshot', 'cluster.json')).rejects.toThrow('both describe the cluster')
})

test('a real cluster overrides the Config', async () => {
  const files = { 'a.yaml': NEEDS_SECRET }
  const snapshot = await snapshotFor(files, { objects: [] })
  const config = { ...DEFAULT_CONFIG, isSelfContained: true }
  expect(withTargetCluster(memoryFiles(files), { config, snapshot }).config.isSelfContained).toBe(false)
})
