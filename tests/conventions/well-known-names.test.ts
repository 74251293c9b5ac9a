/** A well-known name is a string in one source file only. Tests spell the names out, so that they notice a wrong constant. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import * as shared from '../../engine/api/well-known-names.ts'

/** A qualified name of Kubernetes or Helm, but not an API version or an image. */
const WELL_KNOWN = /^(?!registry\.)([a-z0-9.-]+\.)?(kubernetes\.io|k8s\.io|helm\.sh)\/(?!v\d)[A-Za-z][\w.-]*$/
const SHARED = new Set<string>(Object.values(shared))

function namesIn(file: string) {
  // The examples in doc comments are for users, who have no constants.
  const code = readFileSync(file, 'utf8').replace(/^ *\/?\*.*/gm, '')
  const strings = new Set(code.match(/(?<=')[\w./-]{12,}(?=')/g))
  return [...strings].filter((name) => SHARED.has(name) || WELL_KNOWN.test(name)).map((name) => ({ file, name }))
}

test('no well-known name is written in two files', () => {
  const sources = globSync('{cli,engine,exercises,lessons,scripts}/**/*.{ts,tsx}').filter(
    (file) => !/\.test\.|\.generated\.|fixtures/.test(file),
  )
  const byName = Map.groupBy(sources.flatMap(namesIn), ({ name }) => name)
  const repeated = [...byName.values()].filter((places) => places.length > 1)
  expect(byName.size).toBeGreaterThan(SHARED.size)
  expect(repeated, 'import it from engine/api/well-known-names.ts').toEqual([])
})
