import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { descriptionOf } from '#engine/api/descriptions.ts'
import { stubDescriptions } from '../../../tests/helpers/descriptions.ts'
import { importFresh } from '../../../tests/helpers/import-fresh.ts'
import { withBaseUrl } from '../../../tests/helpers/with-base-url.ts'

const { fetchDescriptions } = await withBaseUrl(() => importFresh('./late-texts.ts', import.meta.url))

const TYPE = 'apps.v1.DeploymentSpec'
const TEXTS = { [TYPE]: { replicas: 'How many.' } }

beforeEach(() => stubDescriptions({ [TYPE]: { replicas: 'An earlier text.' } }))

afterEach(() => vi.unstubAllGlobals())

test('the descriptions are fetched from the base of the site', async () => {
  vi.stubGlobal('fetch', vi.fn().mockResolvedValue(Response.json(TEXTS)))
  expect([await fetchDescriptions(), descriptionOf(TYPE, 'replicas')]).toEqual([true, 'How many.'])
  expect(fetch).toHaveBeenCalledWith('/k8s/descriptions.json.gz')
})

test.each([
  ['an error status', async () => Response.json(TEXTS, { status: 404 })],
  ['a truncated file', async () => new Response('{')],
  ['a network failure', () => Promise.reject(new TypeError('Failed to fetch'))],
])('after %s, fields have no descriptions', async (_name, fetch) => {
  vi.stubGlobal('fetch', fetch)
  expect([await fetchDescriptions(), descriptionOf(TYPE, 'replicas')]).toEqual([false, undefined])
})
