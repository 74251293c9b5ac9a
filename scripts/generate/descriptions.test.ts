import { expect, test } from 'vitest'
import { allTypes, typeOf } from '../../engine/api/schema-table.ts'
import { installedDescriptions } from './descriptions.ts'

const descriptions = installedDescriptions()

test('a field that the package describes has its text', () => {
  expect(descriptions['core.v1.PodSpec'].nodeName).toMatch(/^NodeName indicates/)
})

test('a type or a field that the package lacks says so', () => {
  expect(descriptions['core.v1.PodExecOptions']).toMatchObject({
    '': expect.stringContaining('kubefold does not model the description'),
    command: expect.stringContaining('kubefold does not model the description'),
  })
})

test('kind and apiVersion have their usual text in every type', () => {
  const objects = allTypes().filter((type) => typeOf(type).fields.kind && typeOf(type).fields.apiVersion)
  expect(objects).toContain('certificates.v1.PodCertificateRequest')
  for (const type of objects) expect(descriptions[type].kind, type).toMatch(/^(?!kubefold)./)
})
