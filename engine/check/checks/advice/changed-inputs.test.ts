import { expect, test } from 'vitest'
import { setField } from '../../model/applications/remedy.ts'
import { changesOfVersion } from './changed-inputs.ts'

const versionWith = (field) => ({ object: { kind: 'Deployment', metadata: { name: 'web' }, spec: { field } } })

test.each([
  [1, 3, 2, true],
  [1, 3, 5, false],
  [1, 3, undefined, true],
  [3, 1, 0, false],
  [3, 1, 2, true],
  [2, undefined, 5, true],
  ['64Mi', '128Mi', '64Mi', true],
  ['64Mi', '128Mi', '1Gi', false],
  [undefined, { tcpSocket: {} }, { httpGet: {} }, false],
])('a change from %j to %j reaches a version with %j: %s', (old, value, own, isChanged) => {
  const change = setField(versionWith(old), ['spec', 'field'], value)
  expect(changesOfVersion(versionWith(own), [change]).length > 0).toBe(isChanged)
})
