import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'

// Confirmed with kubectl and an API server of v1.36.
test('create accepts a copy of a live object', () => {
  const { run, get } = cluster({ nodes: 1 })
  run('kubectl create configmap first --from-literal=a=b')
  run("kubectl get configmap first -o yaml | sed 's/name: first/name: second/' | kubectl create -f -")
  expect(get('configmap', 'second')?.data).toEqual({ a: 'b' })
})
