/** Gets `~/shop` with the editor's latest edits, and tells the learner about work that it does not include. */
import { useState } from 'preact/hooks'
import type { ShopFiles } from '#exercises/project/stages.ts'
import { sessionQueries } from '../../session/cluster-worker.ts'
import { saveOpenFile } from '../../session/open-file.ts'
import { readShopFolder } from './shop-folder.ts'
import type { ProjectStrings } from './strings.ts'

const isManifest = (path: string): boolean => /\.(ya?ml|json)$/.test(path)

/** kubectl also skips a file in the folder whose name has no extension. */
const isLeftOut = (path: string): boolean =>
  path.startsWith('shop/') ? !path.includes('.') : isManifest(path) && path !== 'compose.yaml'

export function useCurrentFiles(strings: ProjectStrings) {
  const [warning, setWarning] = useState('')
  const withFiles = async (action: (files: ShopFiles) => void): Promise<void> => {
    const unsaved = saveOpenFile()
    if (unsaved !== undefined) return setWarning(strings.unsaved(unsaved))
    const [files, paths] = await Promise.all([readShopFolder(), sessionQueries.files()])
    const leftOut = paths.filter(isLeftOut)
    setWarning(leftOut.length > 0 ? strings.leftOut(leftOut.join(', ')) : '')
    action(files)
  }
  return { warning, withFiles }
}
