/** Compares dropped files with the home directory. It runs in the worker, and does not change the world. */

import type { ImportedFile } from '#engine/cluster/terminal/imported-file-type.ts'
import { previewImport } from '#engine/cluster/terminal/imported-files.ts'
import type { World } from '#engine/cluster/world.ts'
import { refusalText, remarkTexts } from '#shared/files/report.ts'
import { commonFolder } from '#shared/files/rules.ts'
import { TERMINAL } from '../../session/worker/session.ts'
import { type FileChoice, importChosen } from './read-chosen.ts'

export interface ReadFiles {
  /** Those that the home directory does not have yet. */
  readonly files: readonly ImportedFile[]
  /** The number of all files, with those that it has. */
  readonly count: number
  /** The folder that holds all of them. */
  readonly folder?: string | undefined
  /** What was left out or changed, or why nothing was read. */
  readonly remarks: readonly string[]
}

export function readFiles(world: World, choice: FileChoice): ReadFiles {
  const { language } = choice
  const result = importChosen(choice)
  if (typeof result === 'string') return { files: [], count: 0, remarks: [refusalText(result, language)] }
  const preview = previewImport(world, TERMINAL, result.files)
  return {
    files: preview.changed,
    count: result.files.length,
    folder: commonFolder(result.files.map(({ path }) => path)),
    remarks: remarkTexts(result.remarks, language, preview),
  }
}
