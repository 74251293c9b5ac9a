/** Changes the reference files of the project, and runs trials on the result. */

import { expect } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { getOrCompute, sizedCache } from '../../engine/std/cache.ts'
import { fillMessage, REASONS, STEPS } from '../../exercises/project/messages.ts'
import type { TrialResult } from '../../exercises/project/result.ts'
import type { ShopFiles, StageId, TrialId } from '../../exercises/project/stages.ts'
import { runTrials } from '../../exercises/project/trials/run.ts'
import { filesAfter } from './project-files.ts'

export type Edit = (files: ShopFiles) => ShopFiles

export const replace =
  (name: string, from: string | RegExp, to: string): Edit =>
  (files) => {
    expect(files[name]).toMatch(from)
    return { ...files, [name]: files[name].replace(from, to) }
  }

/** Sets a field of the file's first object, or without a value, removes it. */
export const set =
  (name: string, path: string, value?: unknown): Edit =>
  (files) => {
    const documents = parseAllDocuments(files[name])
    if (value === undefined) documents[0].deleteIn(path.split('.'))
    else documents[0].setIn(path.split('.'), value)
    return { ...files, [name]: documents.join('') }
  }

export const add =
  (name: string, text: string): Edit =>
  (files) => ({ ...files, [name]: text })

export const remove =
  (name: string): Edit =>
  ({ [name]: _removed, ...files }) =>
    files

export const edited = (stage: StageId, edits: readonly Edit[]) =>
  edits.reduce((files, edit) => edit(files), filesAfter(stage))

/**
 * Different edits often lead to the same files, as when a fix undoes a mistake. The trials reuse a simulated sale only for the same
 * `files` object, so the cache keeps that object too. A recording holds many worlds, which is why only the recent shops stay.
 */
const recentShops = sizedCache<string, { files: ShopFiles; results: Map<string, TrialResult[]> }>(12, () => 1)

export function resultsOf(files: ShopFiles, trials: readonly TrialId[]): readonly TrialResult[] {
  const key = JSON.stringify(files)
  const shop = getOrCompute(recentShops, key, () => ({ files, results: new Map() }))
  return getOrCompute(shop.results, trials.join(), () => [...runTrials(shop.files, trials)])
}

export const failuresOf = (files: ShopFiles, trials: readonly TrialId[]) =>
  resultsOf(files, trials).filter(({ failure }) => failure)

/** Also checks that each failure can be told briefly and completely in both languages. */
export function reasonsOf(files: ShopFiles, trials: readonly TrialId[]): string[] {
  return failuresOf(files, trials).map(({ trial, failure: { reason, values, timeline = [] } }) => {
    const texts = ['en', 'zh-cn'].flatMap((language) => [
      fillMessage(REASONS[reason][language], values),
      ...timeline.map((step) => fillMessage(STEPS[step.says][language], step.values)),
    ])
    expect(texts.join('\n')).not.toMatch(/[{}]|``/)
    expect(timeline.length).toBeLessThanOrEqual(8)
    return `${trial}: ${reason}`
  })
}
