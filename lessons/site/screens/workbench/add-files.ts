/** Adds dropped or chosen files to the user's own work. */

import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { ImportedFile } from '#engine/cluster/terminal/imported-file-type.ts'
import { getOwn } from '#engine/std/own.ts'
import { OWN_SOURCE } from './examples.ts'

/** It only chooses the editor that shows a file, so it need not parse the file. */
export const looksLikeCheck = (text: string): boolean => /(^|[{,])[ \t]*"?kind"?: *["']?Check\b/m.test(text)

/** Only a `kubefold.yaml` at the root describes the cluster, so a folder that has one becomes the root. */
function rootOf(imported: readonly ImportedFile[]): string {
  const folder = `${imported[0]?.path.split('/')[0]}/`
  const hasConfig = imported.some(({ path }) => path === `${folder}kubefold.yaml`)
  return hasConfig && imported.every(({ path }) => `${path}/`.startsWith(folder)) ? folder : ''
}

/** A Check among them becomes the one that runs. The files of the empty workbench give way, unless they were edited. */
export function withAddedFiles(source: CheckSource, imported: readonly ImportedFile[]): CheckSource {
  const root = rootOf(imported)
  const added = imported.flatMap(({ path, text }) =>
    text === undefined ? [] : [[path.slice(root.length), text] as const],
  )
  if (added.length === 0) return source
  const path = added.find(([name, text]) => /\.(ya?ml|json)$/.test(name) && looksLikeCheck(text))?.[0] ?? source.path
  const kept = Object.entries(source.files).filter(
    ([name, text]) => name === path || text !== getOwn(OWN_SOURCE.files, name),
  )
  return { files: Object.fromEntries([...kept, ...added]), path }
}
