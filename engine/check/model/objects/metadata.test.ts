import { expect, test } from 'vitest'
import { annotationText, labelText, ownerReferencesOf, writtenAnnotation, writtenMetadata } from './metadata.ts'

test.each([undefined, null, 'web', ['web']])('metadata that is %j has no fields', (metadata) => {
  expect(writtenMetadata({ metadata })).toEqual({})
  expect(labelText({ metadata }, 'app')).toBeUndefined()
  expect(ownerReferencesOf({ metadata })).toEqual([])
})

test('an annotation that is not a string has a written value but no text', () => {
  const object = { metadata: { annotations: { enabled: true, empty: '' } } }
  expect(writtenAnnotation(object, 'enabled')).toBe(true)
  expect(annotationText(object, 'enabled')).toBeUndefined()
  expect(annotationText(object, 'empty')).toBe('')
})

test('a label is not inherited from Object.prototype', () => {
  expect(labelText({ metadata: { labels: { app: 'web' } } }, 'constructor')).toBeUndefined()
  expect(labelText({ metadata: { labels: { app: 'web' } } }, 'app')).toBe('web')
})

test('owner references that are not maps are left out', () => {
  const owner = { kind: 'Job', name: 'backup' }
  expect(ownerReferencesOf({ metadata: { ownerReferences: [null, 'backup', owner] } })).toEqual([owner])
})
