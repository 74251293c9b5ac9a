import { expect, test } from 'vitest'
import { parse } from 'yaml'
import '../../parts/index.ts'
import { manifest, workload } from '../checks/exhaustive-fixtures.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { EMPTY, textOf } from './fixtures.ts'
import { servedServicesOf, serviceCheckText } from './service-check.ts'
import { inputsOfStarter } from './starter-check.ts'

const NGINX = { container: { image: 'nginx:1.27' } }
const DENY_ALL = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'deny-all', { spec: { podSelector: {} } })
const READY_POD = "pods.labelled('app=web').ready().size() >= 1"
const ANSWERS = "answers('http://web/')"

function checkFor(objects: readonly object[]): string {
  const { name, sources } = EMPTY
  const environment = { config: DEFAULT_CONFIG, existing: [] }
  const files = memoryFiles({ 'app.yaml': textOf(objects) })
  const inputs = inputsOfStarter({ files, file: 'check.yaml', name, sources, environment, builtImages: [] })
  const served = servedServicesOf(inputs.manifests)[0]!
  return serviceCheckText({ inputs, environment, seed: 1, sources, served, language: 'en' })
}

const specFor = (objects: readonly object[]) => parse(checkFor(objects)).spec

test('an unknown image gets a time to start, and a modelled one only an offer in a comment', () => {
  expect(specFor(workload('web')).images).toMatchObject([{ startup: '5s' }])
  expect(checkFor(workload('web', NGINX))).toContain('# images: [{match: "nginx", startup: 10s}]')
})

test('manifests that do not start still get a Check', () => {
  expect(checkFor(workload('web', { container: { image: 'nginx:9.99' } }))).toContain(ANSWERS)
})

test.each([
  ['two replicas', {}, [], { always: ANSWERS }],
  ['two replicas behind a NetworkPolicy', {}, [DENY_ALL], { always: READY_POD }],
  ['a single instance', { kind: 'StatefulSet', replicas: 1 }, [], { stable: ANSWERS }],
  ['a single instance behind a NetworkPolicy', { kind: 'StatefulSet', replicas: 1 }, [DENY_ALL], { stable: READY_POD }],
])('the promise about %s', (_what, fields, others, promise) => {
  expect(specFor([...workload('web', { ...NGINX, ...fields }), ...others]).expect[0]).toMatchObject(promise)
})

test.each([
  ['RollingUpdate', true],
  ['OnDelete', false],
])('with the strategy %s, an expectation speaks of a release only if there is one', (type, hasRelease) => {
  const spec = specFor(workload('web', { ...NGINX, kind: 'StatefulSet', spec: { updateStrategy: { type } } }))
  expect(['steps' in spec, /release/.test(spec.expect.at(-1).name)]).toEqual([hasRelease, hasRelease])
})
