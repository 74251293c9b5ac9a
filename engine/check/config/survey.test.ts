import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { deployment, service } from '../../../tests/helpers/check-fixtures.ts'
import { application } from '../changes/fixtures.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { surveyApplications } from './survey.ts'

const survey = (...texts: string[]) =>
  surveyApplications(texts.map((text) => application('app', readManifests(text, 'app.yaml').manifests)))
const requesting = (requests: string) => deployment({ container: `resources: {requests: {${requests}}}` })

test('only the stand-in images of valid workloads are listed', () => {
  expect(
    survey(
      deployment({ image: 'acme.io:5000/web:1' }),
      deployment({ image: 'nginx:1.27' }),
      deployment({ replicas: -1 }),
    ).images,
  ).toEqual(['acme.io:5000/web'])
})

test('an object is missing if no application defines it', () => {
  const web = deployment({
    container: 'envFrom: [{secretRef: {name: db}}, {secretRef: {name: tls}}, {configMapRef: {name: runtime}}]',
  })
  const others =
    'apiVersion: v1\nkind: Secret\nmetadata: {name: tls}\n---\napiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}'
  expect(survey(web, others)).toMatchObject({
    missing: ['ConfigMap default/runtime', 'Secret default/db'],
    customKinds: ['Widget (example.com/v1)'],
  })
})

test('one node pool fits each application', () => {
  const applications = [requesting('cpu: 40'), requesting('ephemeral-storage: 900Gi')]
  const [cpu, storage] = applications.map((one) => survey(one).nodes[0])
  expect(cpu).not.toHaveProperty('ephemeralBytes')
  expect(survey(...applications).nodes).toMatchObject([
    { milliCpu: cpu.milliCpu, ephemeralBytes: storage.ephemeralBytes },
  ])
})

test('without workloads there is still a node pool', () => {
  expect(survey(service()).nodes).toHaveLength(1)
})

test('the variables are the placeholders that had no value when the input was loaded', () => {
  const assumptions = [
    { topic: 'input', subject: '${TAG}' },
    { topic: 'images', subject: '${OTHER}' },
  ]
  expect(surveyApplications([application('app', [], { assumptions })]).variables).toEqual(['TAG'])
})
