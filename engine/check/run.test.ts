import { expect, test } from 'vitest'
import '../parts/index.ts'
import { checkFiles } from '../../tests/helpers/check-files.ts'
import { deployment } from '../../tests/helpers/check-fixtures.ts'
import { check } from '../library/check.ts'
import { checkYaml, configMapYaml, HOLDS } from './checks/fixtures.ts'
import { DEFAULT_CONFIG } from './model/applications/config.ts'
import { memoryFiles } from './model/files/file-tree.ts'
import { checkSources } from './run.ts'

const APP = { 'app.yaml': configMapYaml('a') }
const NEEDS_SECRET = deployment({ container: 'envFrom: [{secretRef: {name: db}}]' })
const checkOf = (fields = '') => checkYaml(`duration: 1s, manifests: [app.yaml], ${HOLDS}, ${fields}`)
const change = (files: object) =>
  check({ files: { 'old/README': '', 'new/README': '', ...files }, paths: ['new'] }, { base: 'old', static: true })

test('the report repeats only the settings that were given', async () => {
  const plain = await checkFiles(APP, '.', '--static')
  expect(['configFile', 'kubernetesVersion', 'nodes', 'base'].filter((key) => key in plain)).toEqual([])
  expect(plain).toMatchObject({ allowsEmpty: false, requiresCoverage: false })
  expect(plain.applications[0].graph).toBeUndefined()
  const configured = await checkFiles(
    { ...APP, 'kubefold.yaml': 'cluster: {version: v1.32}' },
    '.',
    '--nodes=1',
    '--allow-empty',
    '--require-coverage',
  )
  expect(configured).toMatchObject({
    configFile: 'kubefold.yaml',
    kubernetesVersion: expect.anything(),
    nodes: 1,
    allowsEmpty: true,
    requiresCoverage: true,
  })
})

test('input without objects needs --allow-empty', async () => {
  await expect(checkFiles({ README: '' }, '.')).rejects.toThrow(/no Kubernetes/)
  await expect(checkFiles({ README: '' }, '.', '--search-values')).rejects.toThrow(/no Kubernetes/)
  expect((await checkFiles({ README: '' }, '.', '--allow-empty')).applications).toEqual([])
})

test('a change may remove everything, but one revision must have input', () => {
  expect(change({ 'old/app.yaml': configMapYaml('a') }).exit).toBe(0)
  expect(change({ 'old/check.yaml': checkYaml(HOLDS) }).exit).toBe(0)
  expect(() => change({})).toThrow(/no Kubernetes/)
})

test('a baseline cannot be written from a change', () => {
  expect(() => checkSources(memoryFiles({}), { config: DEFAULT_CONFIG, base: {}, writesBaseline: true })).toThrow(
    'a baseline needs all findings',
  )
})

test('--static runs no Check', async () => {
  expect((await checkFiles({ ...APP, 'check.yaml': checkOf() }, '.', '--static')).checks).toEqual([])
  expect(change({ 'new/check.yaml': checkYaml(HOLDS) }).checks).toEqual([])
})

test('--no-assumptions turns an assumption into an error', async () => {
  const findingsWith = async (...flags) =>
    (await checkFiles({ 'app.yaml': NEEDS_SECRET }, '.', '--static', ...flags)).findings
  expect(await findingsWith()).toEqual([])
  expect(await findingsWith('--no-assumptions')).toMatchObject([{ cause: { type: 'forbidden-assumption' } }])
})

test('a Check decides the lints of its own manifests only', async () => {
  const latest = (name: string) => deployment({ name, replicas: 1, image: 'acme/web:latest' })
  const report = await checkFiles(
    { 'app.yaml': latest('web'), 'db.yaml': latest('db'), 'check.yaml': checkOf('lints: {all: off}') },
    '.',
  )
  expect(
    report.applications.flatMap(({ findings }) => findings).filter(({ rule }) => rule === 'latest-tag'),
  ).toMatchObject([{ object: 'Deployment default/db' }])
})

test('an error that a Check reports is not repeated for the application', async () => {
  const report = await checkFiles({ 'app.yaml': configMapYaml('A'), 'check.yaml': checkOf() }, '.')
  expect(report.applications.flatMap(({ findings }) => findings)).toEqual([])
  expect(report.checks[0].findings[0].object).toBe('ConfigMap default/A')
})
