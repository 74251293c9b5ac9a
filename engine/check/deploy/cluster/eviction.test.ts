import { expect, test } from 'vitest'
import { checkDocuments, deployment, OWN_IMAGE } from '../../../../tests/helpers/check-fixtures.ts'
import { DEFAULT_POOL } from '../setup/infer-nodes.ts'

const MEBIBYTE = 2 ** 20

const errorsOf = (documents: readonly string[], config = {}): string =>
  checkDocuments(documents, { config })
    .findings.filter(({ severity }) => severity === 'error')
    .map(({ message }) => message)
    .join('\n')

const using = (mebibytes: number) => [{ match: OWN_IMAGE, memoryBytes: mebibytes * MEBIBYTE }]

const nodes = [{ ...DEFAULT_POOL, count: 1 }]

test('a node of inferred size never runs out of memory', () => {
  expect(errorsOf([deployment({ replicas: 6 })], { images: using(9000) })).toBe('')
})

test('a described node has all its allocatable memory for Pods', () => {
  expect(errorsOf([deployment({ replicas: 2 })], { nodes, images: using(1950) })).toBe('')
})

test('eviction from a described node is the root cause', () => {
  expect(errorsOf([deployment({ replicas: 2 })], { nodes, images: using(2020) })).toContain('of the memory of node')
})

test('an OOM kill without a limit is blamed on the node', () => {
  expect(errorsOf([deployment({ replicas: 2 })], { nodes, images: using(3000) })).toContain(
    'node "node-1" runs out of memory',
  )
})

test('an emptyDir above its sizeLimit is the root cause', () => {
  const pod = `apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  volumes: [{name: v, emptyDir: {sizeLimit: 10Mi}}]
  containers:
  - name: main
    image: busybox:1.36
    command: [sh, -c, 'dd if=/dev/zero of=/v/x bs=1M count=20; sleep 1d']
    volumeMounts: [{name: v, mountPath: /v}]`
  expect(errorsOf([pod])).toContain('EmptyDir volume "v" exceeds the limit')
})
