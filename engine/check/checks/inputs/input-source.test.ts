import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { readCheckFile } from '../file/read-check.ts'
import { CHART, checkYaml, configMapYaml, HOLDS } from '../fixtures.ts'
import { inputSource } from './input-source.ts'
import { inputsFor } from './inputs.ts'

function inputsOf(spec: string, overrides = {}) {
  const text = `${checkYaml(`${HOLDS}, ${spec}`)}---\n${configMapYaml('own')}`
  const files = {
    ...memoryFiles({
      ...CHART,
      'check.yaml': text,
      'a.yaml': configMapYaml('a'),
      'folder.tgz/a': '',
      'damaged.tgz': '',
    }),
    ...overrides,
  }
  const { manifests } = readManifests(text, 'check.yaml')
  return inputsFor(readCheckFile(manifests[0].object).check, inputSource(files, manifests[0], manifests))
}

test.each([
  ['[]', ['own'], 0],
  ['[a.yaml]', ['a'], 0],
  ['[a.yaml, check.yaml]', ['own', 'a'], 0],
  ['[{chart: chart}]', ['rendered'], 1],
  ['[{chart: damaged.tgz}]', [], 0],
])('"manifests: %s" deploys %j', (list, names, releaseCount) => {
  const { manifests, releases = [] } = inputsOf(`manifests: ${list}`)
  expect([manifests.map(nameOf), releases.length]).toEqual([names, releaseCount])
})

test.each([
  ['none', 'there is no file or folder "none"'],
  ['{chart: chart, values: [none]}', 'there is no file or folder "none"'],
  ['{chart: a.yaml}', '"a.yaml" is not a chart'],
  ['{chart: folder.tgz}', '"folder.tgz" is not a chart'],
])('the entry %s is a usage error', (entry, message) => {
  expect(() => inputsOf(`manifests: [${entry}]`)).toThrow(`check.yaml:4: spec.manifests[0]: ${message}`)
})

test('a path that may not be read is a usage error', () => {
  expect(() => inputsOf('manifests: [a.yaml]', { refusal: () => 'is outside' })).toThrow(
    'spec.manifests[0]: "a.yaml" is outside',
  )
})

test('a chart that a step installs is rendered in advance', () => {
  expect(inputsOf('steps: [{run: helm install web ./chart}]').fromCharts.map(nameOf)).toEqual(['rendered'])
})
