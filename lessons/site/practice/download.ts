/** Fetches the published catalogue and review tasks. */
import { pathTo } from '../components/paths.ts'
import type { Language } from '../platform/language.ts'
import { readJson } from '../worker/read-json.ts'
import { type Learner, loadLearner } from './learner.ts'

export async function fetchJson<Value>(url: string): Promise<Value> {
  const response = await fetch(url)
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`)
  return readJson(response)
}

export const catalogueUrl = (language: Language): string => `${pathTo(language, '')}practice.json`

export const fetchLearner = async (language: Language): Promise<Learner> =>
  loadLearner(await fetchJson(catalogueUrl(language)))
