/** Whether a large release is reported depends on the tool that stores it. */
import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { filesOfInput } from '../../../../tests/helpers/rule-tables.ts'
import { allFindings } from '../../report/results/findings.ts'
import { configMap } from '../fixtures.ts'

/** Bytes that do not compress. */
const NOISE = createHash('shake256', { outputLength: 900_000 }).digest()
const TEXT = { 'new/app/dump.txt': NOISE.toString('base64') }
const IMAGE = { 'new/app/logo.png': new Uint8Array(NOISE) }

const HELM = { tool: 'Helm' }
const HELM_RELEASE = { tool: 'Helm', elsewhere: [] }

test.each([
  ['Helm stores every file of the chart', HELM, IMAGE, ['error exceeds-secret-limit']],
  ['Flux may leave a file out, so the excess is not certain', HELM_RELEASE, TEXT, ['warning may-exceed-secret-limit']],
  ['Flux leaves images out', HELM_RELEASE, IMAGE, []],
  ['Argo CD stores no release', { tool: 'Argo CD' }, TEXT, []],
])('%s', async (_title, deployment, files, expected) => {
  const report = await checkFiles(filesOfInput({ ...deployment, objects: [configMap()], files }), 'new', '--static')
  const findings = allFindings(report).filter(({ rule }) => rule === 'release-too-large')
  expect(findings.map(({ severity, cause }) => `${severity} ${cause.type}`)).toEqual(expected)
  expect(report.applications.flatMap(({ objects }) => objects.map(({ object }) => object))).toContain(
    'ConfigMap default/settings',
  )
})
