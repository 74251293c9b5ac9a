import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { readJson } from './read-json.ts'

const SCENE = { en: 'Probes', 'zh-cn': '探针' }

test('a file is read whether or not the browser has decompressed it', async () => {
  const text = JSON.stringify(SCENE)
  expect(await readJson(new Response(gzipSync(text)))).toEqual(SCENE)
  expect(await readJson(new Response(text))).toEqual(SCENE)
})

test('an incomplete file, an empty file and an error page are rejected', async () => {
  for (const body of [gzipSync(JSON.stringify(SCENE)).subarray(0, 20), '', '<!doctype html>'])
    await expect(readJson(new Response(body))).rejects.toThrow()
})
