/** The worker that reads dropped files for a page without a cluster. */
import { refusalText, remarkTexts } from '#shared/files/report.ts'
import type { FileImport } from '#shared/files/rules.ts'
import { type FileChoice, importChosen } from './read-chosen.ts'

export interface ChosenFiles extends Pick<FileImport, 'files'> {
  readonly remarks: readonly string[]
}

export function readChosen(choice: FileChoice): ChosenFiles {
  const result = importChosen(choice)
  if (typeof result === 'string') return { files: [], remarks: [refusalText(result, choice.language)] }
  return { files: result.files, remarks: remarkTexts(result.remarks, choice.language) }
}
