/** The field descriptions for `kubectl explain`, fetched on first use. */
import { type Descriptions, lendDescriptions } from '../../../engine/api/descriptions.ts'
import { missing } from '../../../engine/std/part.ts'

export const TEXTS = 'descriptions'

let texts: Descriptions | undefined

lendDescriptions(() => texts ?? missing(TEXTS))

/** Returns whether the fetch succeeded. On failure, fields have no descriptions. */
export async function fetchTexts(): Promise<boolean> {
  const address = `${import.meta.env.BASE_URL.replace(/\/$/, '')}/descriptions.json`
  try {
    const response = await fetch(address)
    texts = response.ok ? ((await response.json()) as Descriptions) : {}
    return response.ok
  } catch {
    texts = {}
    return false
  }
}
