import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { DEFERRED_FILES, exportsOf } from './deferred-imports.js'

test('the stub of each deferred file has all of its exports', async () => {
  for (const file of DEFERRED_FILES) {
    const real = Object.keys(await import(pathToFileURL(file).href))
    expect((await exportsOf(file)).toSorted(), file).toEqual(real.toSorted())
  }
})
