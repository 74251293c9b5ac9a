/**
 * Checks that each lesson's transcripts match the simulator's output, that only marked commands fail, and that the
 * English and Chinese versions run the same commands.
 */
import { globSync, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { memoizeByString } from '../engine/std/cache.ts'
import { readSources } from '../exercises/versions/disk.ts'
import { loadScene, pageIdOf } from '../exercises/versions/sources.ts'
import { exerciseWorld } from './site/worker/exercise.ts'
import { countBlocks, parseSteps, type Replay, replaceOutputs, runSteps } from './transcript.ts'
import '../engine/parts/index.ts'

const LESSONS = fileURLToPath(new URL('.', import.meta.url))

/** Exam pages have no `stage`, and so no cluster to replay against. */
const files = globSync(['[0-9]*/*/*.mdx', 'exams/*/*.mdx'], { cwd: LESSONS })
  .filter((file) => /^stage:/m.test(readFileSync(resolve(LESSONS, file), 'utf8')))
  .sort()

const SOURCES = readSources(resolve(LESSONS, '..'))

interface FrontMatter {
  readonly description: string
  readonly stage: { readonly exercise: string }
}

const read = (file: string): string => readFileSync(resolve(LESSONS, file), 'utf8')

const frontMatter = (text: string): FrontMatter => parse(/^---\n([\s\S]*?)\n---/.exec(text)![1]!)

/** Memoized, because both languages run the same commands. */
const replay = memoizeByString((cacheKey: string): Replay => {
  const [name, steps] = JSON.parse(cacheKey) as readonly [string, ReturnType<typeof parseSteps>]
  return runSteps(steps, exerciseWorld(loadScene(name, SOURCES.get(name)!)))
})

describe('a lesson', () => {
  it('is found by the glob', () => expect(files.length).toBeGreaterThanOrEqual(4))

  it.each(files)(
    '%s matches the output of its cluster (regenerate with --update and review the diff)',
    async (file) => {
      const text = read(file)
      const name = file.startsWith('exams/')
        ? `exercise:${frontMatter(text).stage.exercise}`
        : `lesson:${pageIdOf(dirname(file))}`
      expect(countBlocks(text)).toBeGreaterThanOrEqual(3)
      const { printed, problems } = replay(JSON.stringify([name, parseSteps(text)]))
      expect.soft(problems).toEqual([])
      await expect(replaceOutputs(text, printed)).toMatchFileSnapshot(resolve(LESSONS, file))
    },
  )

  it.each([...new Set(files.map(dirname))])('%s is the same in both languages', (lesson) => {
    const [english, chinese] = [read(`${lesson}/en.mdx`), read(`${lesson}/zh-cn.mdx`)]
    expect(parseSteps(chinese)).toEqual(parseSteps(english))
    expect(frontMatter(chinese).stage).toEqual(frontMatter(english).stage)
    expect(frontMatter(chinese).description).not.toBe(frontMatter(english).description)
  })
})
