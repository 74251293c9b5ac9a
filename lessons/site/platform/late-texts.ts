/** The field descriptions for `kubectl explain`, fetched on first use. */
import { type Descriptions, loadDescriptions } from '#engine/api/descriptions.ts'
import { readJson } from './read-json.ts'

/** Returns whether the fetch succeeded. On failure, fields have no descriptions. */
export async function fetchDescriptions(): Promise<boolean> {
  const url = `${import.meta.env.BASE_URL.replace(/\/$/, '')}/descriptions.json.gz`
  try {
    const response = await fetch(url)
    loadDescriptions({ texts: response.ok ? await readJson<Descriptions>(response) : {} })
    return response.ok
  } catch {
    loadDescriptions({ texts: {} })
    return false
  }
}
