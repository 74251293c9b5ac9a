import { expect, test } from 'vitest'
import type { Node, Pod } from '../../api/types.generated.ts'
import { callFilter, callPrioritize, type ExtenderRequest, type ExtenderResponse } from './extender.ts'

const metadata = (name: string) => ({ name, uid: '1', resourceVersion: '1', creationTimestamp: '' })
const pod: Pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { ...metadata('p'), namespace: 'default' },
  spec: { containers: [] },
}
const nodes = ['a', 'b'].map((name): Node => ({ apiVersion: 'v1', kind: 'Node', metadata: metadata(name) }))
const extender = {
  urlPrefix: 'http://10.0.0.1/',
  filterVerb: 'filter',
  prioritizeVerb: 'rate',
  weight: 3,
  nodeCacheCapable: true,
}

const filtered = (response: ExtenderResponse) => callFilter(extender, pod, nodes, () => response)
const respondWith = (body: string, code = 200) => filtered({ code, body })

test('response fields are matched case-insensitively, as in Go', () => {
  const body = '{"nodenames": ["b"], "FAILEDNODES": {"a": "too small"}}'
  expect(respondWith(body)).toEqual({ names: ['b'], failed: { a: 'too small' }, unresolvable: {} })
})

test('an invalid response gives the same error as kube-scheduler', () => {
  const errors = [
    respondWith(''),
    respondWith('hello'),
    respondWith('[]'),
    respondWith('{}', 404),
    respondWith('{"Error": "out of order"}'),
  ]
  expect(errors).toEqual([
    { error: 'EOF' },
    { error: "invalid character 'h' looking for beginning of value" },
    { error: 'json: cannot unmarshal array into Go value of type v1.ExtenderFilterResult' },
    { error: 'failed filter with extender at URL http://10.0.0.1/filter, code 404' },
    { error: 'out of order' },
  ])
  expect(filtered({ problem: 'dial tcp' })).toEqual({ error: 'Post "http://10.0.0.1/filter": dial tcp' })
})

test('NodeNames is ignored unless the extender is nodeCacheCapable', () => {
  const response = { code: 200, body: '{"NodeNames": ["a"]}' }
  expect(callFilter({ ...extender, nodeCacheCapable: false }, pod, nodes, () => response)).toMatchObject({ names: [] })
})

test('extender scores are scaled by 10 and by the weight', () => {
  const requests: ExtenderRequest[] = []
  const call = (request: ExtenderRequest): ExtenderResponse => {
    requests.push(request)
    return { code: 200, body: '[{"Host": "a", "Score": 10}]' }
  }
  expect(callPrioritize(extender, pod, nodes, call)).toEqual([
    { extender: 'http://10.0.0.1/', node: 'a', score: 10, points: 300 },
  ])
  expect(requests.map(({ url, timeout }) => [url, timeout])).toEqual([['http://10.0.0.1/rate', 5000]])
})
