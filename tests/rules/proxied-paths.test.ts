/** The expected paths are those that a backend got through a real v1.34 API server. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'

const it = cluster({ nodes: 1 })
it.run('kubectl run web --image=nginx --port=80 --expose; sleep 20')

test('a kubelet serves a path with an encoded slash', () => {
  expect(it.run('kubectl get --raw /api/v1/nodes/node-1/proxy/stats%2Fsummary').out).toContain('"nodeName"')
})

test.each([
  ['pods/web', '/a%2Fb', '/a/b'],
  ['services/web', '/%61%20b%3Fc%2b%3a%c3%a9%ff', '/a%20b%3Fc+:%C3%A9%FF'],
  ['pods/web', '/a!(b)*', '/a%21%28b%29%2A'],
  ['pods/web', '/a%252Fb', '/a%252Fb'],
  ['pods/web', '/a//b/../c/./d/', '/a/c/d/'],
  ['pods/web', '/a/%2e%2e/b', '/b'],
])('%s gets %s as %s', (target, sent, received) => {
  it.run(`kubectl get --raw '/api/v1/namespaces/default/${target}/proxy${sent}'`)
  expect(it.run('kubectl logs web --tail=1').out).toContain(`"GET ${received} HTTP`)
})
