/** A kustomize build ends with output or an error, whatever its files contain. */
import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect } from 'vitest'
import { kubectl } from '../../engine/kubectl/kubectl.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'
import { memoryClient } from './memory-client.ts'

type Files = Readonly<Record<string, string>>

const recorded = readFileSync(new URL('../../engine/kubectl/kustomize/testdata/builds.json', import.meta.url), 'utf8')
const { common, builds } = JSON.parse(recorded) as { common: Files; builds: Record<string, { files: Files }> }

const TOKENS = ['null', '[]', '{}', ': ', '\n', '- ', '*', '(', '../', '1']
const WORD = /[\w.-]+/g

/** Replaces whole words, which keeps most files valid YAML. */
const withOtherWords = (text: string): fc.Arbitrary<string> =>
  fc
    .tuple(fc.nat(), fc.constantFrom(...HARD_WORDS, 'null', '[]', '{}', '1', '[null]', '"("'), fc.boolean())
    .map(([position, replacement, isEverywhere]) => {
      const words = [...text.matchAll(WORD)]
      const chosen = words[position % words.length]
      return text.replace(WORD, (word, at: number) =>
        (isEverywhere ? word === chosen?.[0] : at === chosen?.index) ? replacement : word,
      )
    })

const directories = fc.constantFrom(...Object.values(builds)).chain(({ files }) => {
  const all: Files = { ...common, ...files }
  const paths = fc.oneof(fc.constantFrom(...Object.keys(files)), fc.constantFrom(...Object.keys(all)))
  return paths.chain((path) =>
    fc.oneof(withOtherWords(all[path]!), mutations([all[path]!], TOKENS)).map((text) => ({ ...files, [path]: text })),
  )
})

fuzz('mutated kustomizations', directories, (files) => {
  const { out, err } = kubectl(['kustomize'], memoryClient({ ...common, ...files }))
  expect(out + err).not.toMatch(/native code|internal error/i)
  expect(Object.keys(Object.prototype)).toEqual([])
})
