/** The field descriptions for `kubectl explain`, fetched on first use. */
import { type Descriptions, setDescriptionProvider } from '../../../engine/api/descriptions.ts'
import { missing } from '../../../engine/std/part.ts'

export const DESCRIPTIONS = 'descriptions'

let descriptions: Descriptions | undefined

setDescriptionProvider(() => descriptions ?? missing(DESCRIPTIONS))

/** Returns whether the fetch succeeded. On failure, fields have no descriptions. */
export async function fetchDescriptions(): Promise<boolean> {
  const url = `${import.meta.env.BASE_URL.replace(/\/$/, '')}/descriptions.json`
  try {
    const response = await fetch(url)
    descriptions = response.ok ? ((await response.json()) as Descriptions) : {}
    return response.ok
  } catch {
    descriptions = {}
    return false
  }
}
