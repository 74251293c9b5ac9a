import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { checkDocuments, deployment } from '../../../tests/helpers/check-fixtures.ts'

test('a ready Deployment without replicas is marked as having no Pods', () => {
  const lines = []
  const { objects } = checkDocuments([deployment({ name: 'idle', replicas: 0 }), deployment({ replicas: 1 })], {
    onProgress: (line) => lines.push(line),
  })
  expect(objects.map(({ verdict, hasNoPods }) => [verdict, hasNoPods])).toEqual([
    ['ready', true],
    ['ready', undefined],
  ])
  expect(lines.at(-1)).toBe('running lints')
})

test('--static validates built-in kinds, but no custom resource without a schema', () => {
  const { objects } = checkDocuments([deployment(), 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}'], {
    isStatic: true,
  })
  expect(objects).toMatchObject([{ verdict: 'valid' }, { verdict: 'unjudged', isValidated: false }])
})

test('more than 10000 Pods are only validated, and the largest workload is blamed', () => {
  const workloads = [1, 5000, 5000].map((replicas, index) => deployment({ name: `web-${index}`, replicas }))
  expect(checkDocuments(workloads)).toMatchObject({
    nodes: 0,
    findings: [{ object: 'Deployment default/web-1', cause: { pods: 10_001 } }],
  })
})

test.each([
  [false, []],
  [true, ['latest-tag']],
])('a lint that an annotation ignores is kept only on request: %s', (keepsIgnored, rules) => {
  const web = deployment({ image: 'acme/web:latest' }).replace(
    '{name: web}',
    '{name: web, annotations: {ignore.kubefold/latest-tag: Development}}',
  )
  const { findings } = checkDocuments([web], {
    isStatic: true,
    keepsIgnored,
    lints: [{ all: false, 'latest-tag': true }],
  })
  expect(findings.map(({ rule }) => rule)).toEqual(rules)
})
