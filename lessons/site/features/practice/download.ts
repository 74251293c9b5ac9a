/** Fetches the published catalogue and review tasks. */

import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { readJson } from '../../platform/read-json.ts'
import { type Learner, loadLearner } from './learner.ts'

export async function fetchJson<Value>(url: string): Promise<Value> {
  const response = await fetch(url)
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`)
  return readJson(response)
}

export const catalogueUrl = (language: Language): string => `${pathTo(language, '')}practice.json`

export const fetchLearner = async (language: Language): Promise<Learner> =>
  loadLearner(await fetchJson(catalogueUrl(language)))
