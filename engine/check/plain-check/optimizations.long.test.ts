import { expect, test } from 'vitest'
import { shops } from '../../../tests/bench/shop.ts'
import { checkDocuments, deployment } from '../../../tests/helpers/check-fixtures.ts'
import { withoutOptimizations } from '../../std/cache.ts'

const BROKEN_SHOP = shops(1, 'namespaces')
  .replace('cache:6379', 'cache:6380')
  .replace('fsGroup: 1000', 'fsGroup: 1000\n        fsGroup: 2000')
  .replace('targetPort: 8080', 'targetPrt: 8080')
  .replace('type: ClusterIP\n  selector:\n    app: cart', 'type: ClusterIP\n selector:\n    app: cart')
  .split('---\n')

const CLOSED_PORT = [
  deployment({ image: 'nginx:1.27' }),
  '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{name: a, port: 80}, {name: b, port: 81}]}}',
]

test.each([
  ['broken manifests', BROKEN_SHOP, true, /has no port 6380/],
  ['an open and a closed port', CLOSED_PORT, false, /port 81, but no container/],
])('%s give the same result without optimisations', (_name, documents, isStatic, expected) => {
  const result = () => JSON.stringify(checkDocuments(documents, { isStatic, lints: [] }))
  const optimized = result()
  expect(optimized).toMatch(expected)
  expect(withoutOptimizations(result)).toBe(optimized)
})
