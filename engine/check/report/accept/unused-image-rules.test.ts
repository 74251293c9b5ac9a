import { expect, test } from 'vitest'
import { readManifests } from '../../load/files/read-manifests.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { unusedImageRules } from './unused-image-rules.ts'

const POD = '{apiVersion: v1, kind: Pod, spec: {containers: [{name: web, image: "registry.example/shop/web:1"}]}}'

function notesFor(match: string, { isWholeInput = true, step = '' } = {}) {
  const input = {
    files: memoryFiles({ 'kubefold.yaml': `images:\n- match: "${match}"` }),
    applications: [readManifests(POD, 'app.yaml')],
    checkFiles: step ? [{ path: 'check.yaml', text: `spec: {steps: [{run: "${step}"}]}` }] : [],
    options: { config: { file: 'kubefold.yaml', images: [{ match }] } },
  }
  return unusedImageRules(input, isWholeInput).map(({ severity, place, cause }) => [
    severity,
    place.line,
    cause.suggestion,
  ])
}

test('a rule without the registry gets a note, also in a run on a part of the repository', () => {
  for (const isWholeInput of [true, false])
    expect(notesFor('shop/web', { isWholeInput })).toEqual([['note', 2, 'registry.example/shop/web']])
})

test('a rule for another image gets one only if the whole repository was checked', () => {
  expect(notesFor('acme/mailer')).toEqual([['note', 2, undefined]])
  expect(notesFor('acme/mailer', { isWholeInput: false })).toEqual([])
  expect(notesFor('registry.example/shop/web:2', { isWholeInput: false })).toEqual([])
})

test('a rule for an image of the manifests or of a step gets none', () => {
  expect(notesFor('*/web')).toEqual([])
  expect(notesFor('acme/mailer', { step: 'kubectl run mailer --image=acme/mailer:1' })).toEqual([])
  expect(notesFor('registry.example/shop/web:2', { step: 'helm upgrade web . --set tag=2' })).toEqual([])
})
