import { expect, test } from 'vitest'
import { readManifests } from '../../load/files/read-manifests.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { counterpartsOf } from './counterparts.ts'
import { haveSameLayout } from './same-layout.ts'

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'shop:1'}]}}
`
const BUDGET = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
`
const APP = `${WEB}---\n${BUDGET}`
const read = (text: string) => readManifests(text, 'app.yaml').manifests

test.each([
  ['another order', `${BUDGET}---\n${WEB}`, true],
  ['a new tag', APP.replace('shop:1', 'shop:2'), true],
  ['another image', APP.replace('shop:1', 'mall:1'), false],
  ['a variable', APP.replace('image:', 'env: [{name: A, value: b}], image:'), true],
  ['one new name', APP.replace('name: web', 'name: front'), true],
  ['new names and labels', APP.replaceAll('web', 'front'), true],
  ['labels that the budget no longer selects', `${WEB.replaceAll('web', 'front')}---\n${BUDGET}`, false],
  ['another namespace', APP.replaceAll('{name: web}', '{name: web, namespace: shop}'), true],
  ['a budget that stays behind', APP.replace('{name: web}', '{name: web, namespace: shop}'), false],
  ['no budget', WEB, false],
  ['a second budget', `${APP}---\n${BUDGET.replace('web', 'other')}`, false],
  ['fewer replicas', APP.replace('replicas: 2', 'replicas: 1'), false],
  ['a removed field', APP.replace('maxUnavailable: 1, ', ''), false],
])('the layout after %s', (_, text, isSame) => {
  const before = read(APP)
  const after = read(text)
  expect(haveSameLayout(before, after, counterpartsOf(before, after))).toBe(isSame)
})

test('a renamed workload is paired with the most similar one that runs its image, and a copy with none', () => {
  const pairs = (before: string, after: string) =>
    [...counterpartsOf(read(before), read(after))].map((pair) => pair.map(nameOf).join(' was '))
  const front = WEB.replace('web', 'front')
  expect(pairs(`${WEB.replaceAll('web', 'worker')}---\n${WEB}`, front)).toEqual(['front was web'])
  expect(pairs(WEB, front.replace('shop', 'mall'))).toEqual([])
  expect(pairs(WEB, `${front}---\n${WEB}`)).toEqual(['web was web'])
})
