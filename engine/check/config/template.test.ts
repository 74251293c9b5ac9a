import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { configTemplate } from './template.ts'

const POOL = { count: 1, milliCpu: 2000, memoryBytes: 1024 ** 3, zones: [], labels: {}, resources: {} }
const templateOf = (survey = {}) =>
  configTemplate({
    applications: [],
    images: [],
    nodes: [POOL],
    missing: [],
    customKinds: [],
    variables: [],
    ...survey,
  })
const pool = (fields: object) => ({ nodes: [{ ...POOL, ...fields }] })

test.each([
  [
    '# - chart: web\n# - path: "."\n',
    {
      applications: [
        { type: 'helm', path: 'web' },
        { type: 'kustomize', path: '.' },
      ],
    },
  ],
  ['sources:\n## This repository needs no entries', { applications: [{ deployedBy: {} }] }],
  ['  # DOMAIN: ""\n', { variables: ['DOMAIN'] }],
  ['  assume:\n  # - "Secret a\\u2028b"\n', { missing: ['Secret a\u2028b'] }],
  ['does not define:\n  ##   A\\u2028b (v1)\n  crds:', { customKinds: ['A\u2028b (v1)'] }],
  ['## These images run', { images: ['acme/web'] }],
  ['# - match: "acme/web:*"', { images: ['acme/web'] }],
  ['zones: [a, "no", "1"]', pool({ zones: ['a', 'no', '1'] })],
  ['ephemeralStorage: 1Gi', pool({ ephemeralBytes: 1024 ** 3 })],
  ['labels: {disk: ssd}', pool({ labels: { disk: 'ssd' } })],
  ['resources: {acme.io/gpu: "1"}', pool({ resources: { 'acme.io/gpu': '1' } })],
])('kubefold init writes %j', (text, survey) => {
  expect(templateOf(survey)).toContain(text)
})

test('what was not found is left out, or shown by an example', () => {
  expect(templateOf()).not.toMatch(/ephemeralStorage|labels:|resources:|Enable those|crds:|These images/)
  expect(templateOf()).toContain('# CLUSTER_DOMAIN: example.com')
  expect(templateOf()).toContain('# - match: "registry.example.com/web:*"')
})
