/** The addresses of pages and files, on a site that is hosted under /k8s/. */

import { expect, test } from 'vitest'
import { importFresh } from '../../../tests/helpers/import-fresh.ts'
import { withBaseUrl } from '../../../tests/helpers/with-base-url.ts'

const { languageOf, pathTo, plainId } = await withBaseUrl(() => importFresh('./paths.ts', import.meta.url))
const { sceneUrl } = await withBaseUrl(() => importFresh('./scene-url.ts', import.meta.url))

test('a path has the base, the language unless it is English, and a final slash', () => {
  const paths = [pathTo('en', ''), pathTo('en', 'pods/probes'), pathTo('zh-cn', ''), pathTo('zh-cn', 'drills')]
  expect(paths).toEqual(['/k8s/', '/k8s/pods/probes/', '/k8s/zh-cn/', '/k8s/zh-cn/drills/'])
  expect(sceneUrl('pods/probes')).toBe('/k8s/exercises/pods/probes.json.gz')
})

test('any other locale is English', () => {
  expect(['zh-cn', 'root', undefined].map(languageOf)).toEqual(['zh-cn', 'en', 'en'])
})

test('a plain id has no language, and is empty for the home page', () => {
  const ids = ['zh-cn/pods/probes', 'pods/index', 'zh-cn', 'zh-cn/index', 'index', 'zh-cnx']
  expect(ids.map(plainId)).toEqual(['pods/probes', 'pods/index', '', '', '', 'zh-cnx'])
})
