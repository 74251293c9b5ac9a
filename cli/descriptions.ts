/** The texts that `kubectl explain` prints, for whoever runs the engine from a clone: read from the installed package when first asked for. */
import { type Descriptions, lendDescriptions } from '../engine/api/descriptions.ts'
import { installedDescriptions } from '../scripts/generate/descriptions.ts'
import { bringColumnTexts } from './column-texts.ts'

function readDescriptions(): Descriptions {
  try {
    return installedDescriptions()
  } catch (problem) {
    process.stderr.write(`kubefold: fields go undescribed: ${(problem as Error).message}\n`)
    return {}
  }
}

export function bringDescriptions(): void {
  bringColumnTexts()
  let texts: Descriptions | undefined
  lendDescriptions(() => {
    texts ??= readDescriptions()
    return texts
  })
}
