import { expect, test } from 'vitest'
import { refusalIn } from '../../apiserver/admission/refusal-phrases.ts'
import { symptomsIn } from '../reports/symptoms.ts'
import { parseRefusal } from './messages.ts'

test.each([
  ['maximum ephemeral-storage usage per Container is 1Gi, but limit is 2Gi', 'maximum', 'ephemeral-storage'],
  ['minimum cpu usage per Pod is 50m.  No request is specified', 'minimum', 'cpu'],
  ['cpu max limit to request ratio per Container is 4, but provided ratio is 10.000000', 'ratio', 'cpu'],
  [
    '[ephemeral-storage max limit to request ratio per Pod is 2, but no limit is specified or limit is 0]',
    'ratio',
    'ephemeral-storage',
  ],
])('the Map, the symptoms and the diagnosis all see a LimitRange in: %s', (reason, bound, resource) => {
  const message = `pods "web" is forbidden: ${reason}`
  expect(refusalIn(message)).toBe('limit-range')
  expect([...symptomsIn(message)]).toEqual(['limit-range'])
  expect(parseRefusal(message)).toMatchObject({ type: 'limit-range', violation: { bound, resource } })
})
