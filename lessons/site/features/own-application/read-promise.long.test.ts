import { expect, test } from 'vitest'
import { deployment } from '../../../../tests/helpers/check-fixtures.ts'
import { readOwnPromise } from './service.ts'
import { OWN_STRINGS } from './strings.ts'

const EXHAUSTIVE = 'faults: {kinds: [PodDeletion], search: exhaustive}'
const READY = 'expect: [{always: "pods.ready().size() >= 1"}]'

function promiseOf(fields: string, image = 'nginx:1.27') {
  const check = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: web}, spec: {manifests: [web.yaml], duration: 5s, ${fields}}}`
  return readOwnPromise({ path: 'check.yaml', files: { 'check.yaml': check, 'web.yaml': deployment({ image }) } }, 'en')
}

test('an expectation without a name has its condition as the title', () => {
  expect(promiseOf(`${EXHAUSTIVE}, ${READY}`)).toMatchObject({
    title: '`always pods.ready().size() >= 1`',
    workloadFile: 'web.yaml',
  })
})

test('a Check without faults is no promise', () => {
  expect(promiseOf(READY)).toMatchObject({ file: 'check.yaml', message: OWN_STRINGS.en.needsExhaustive })
})

test('manifests that do not start are the problem, and not the Check', () => {
  expect(promiseOf(`${EXHAUSTIVE}, ${READY}`, 'nginx:9.99')).toMatchObject({ file: 'web.yaml' })
})
