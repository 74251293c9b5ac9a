/**
 * Connects `~/shop` in the page's terminal with the stored files. A new session gets them as ordinary actions, so it
 * replays anywhere, and every later change is stored.
 */
import { useEffect, useState } from 'preact/hooks'
import type { ShopFiles, StageId } from '#exercises/project/stages.ts'
import { isProject } from '#exercises/scene-names.ts'
import { queriesOf, sendCommand } from '../../session/cluster-worker.ts'
import { getState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { startOver } from '../../session/workspace-session.ts'
import { areSameFiles, backUpFiles, saveStageFiles, startingFiles, staysInFolder } from './stored-files.ts'

const projectQueries = queriesOf<typeof import('./queries.ts')>('project/queries')

export const readShopFolder = (): Promise<ShopFiles> => projectQueries.shopFiles()

/** The session comes from a share link, or another tab has moved on, so its files may not be the learner's latest. */
export const isForeignSession = (): boolean => getState().isFromLink || getState().hasConflict

const useIsOpen = (): boolean => useUiState(({ preset }) => isProject(preset))

/** The current files. Undefined while the cluster starts. */
export function useShopFolder(): ShopFiles | undefined {
  const isOpen = useIsOpen()
  const activity = useUiState(
    ({ sessionChanges, frame, hasConflict }) => `${sessionChanges} ${frame?.busy} ${frame?.second.busy} ${hasConflict}`,
  )
  const [files, setFiles] = useState<ShopFiles | undefined>(undefined)
  useEffect(() => {
    if (isOpen) void readShopFolder().then(setFiles)
    else setFiles(undefined)
  }, [isOpen, activity])
  return isOpen ? files : undefined
}

/** Brings a session that has just opened in line with the stored files. Returns the files that it then has. */
function openFolder(stage: StageId, folder: ShopFiles, reference: ShopFiles): ShopFiles | undefined {
  const { source, files } = startingFiles(stage, reference)
  if (areSameFiles(folder, files)) return folder
  if (Object.keys(folder).length === 0) {
    for (const [name, text] of Object.entries(files))
      if (staysInFolder(name)) sendCommand({ type: 'save', path: `shop/${name}`, text })
    return files
  }
  const isReference = areSameFiles(folder, reference)
  if (source === 'own' && !isReference) {
    saveStageFiles(stage, folder)
    return folder
  }
  // The learner only had a look at this stage, and has newer files by now.
  if (!isReference) backUpFiles(stage, folder)
  startOver()
  return undefined
}

/** Returns the function that stores each state of the folder. Between two sessions, there is no folder. */
export function folderKeeper(stage: StageId, reference: ShopFiles): (folder: ShopFiles | undefined) => void {
  let lastSeen: ShopFiles | undefined
  let lastActionCount = 0
  let lastForeign: ShopFiles | undefined
  return (folder) => {
    const { actionCount } = getState()
    // Going back in time also takes back edits, which the learner may not have meant.
    const isRewound = actionCount < lastActionCount
    lastActionCount = actionCount
    // The learner may have worked in the foreign session that has just ended.
    if (!folder && lastForeign) backUpFiles(stage, lastForeign)
    lastForeign = isForeignSession() && actionCount > 0 ? folder : undefined
    if (!folder) lastSeen = undefined
    else if (lastForeign) lastSeen = {}
    else if (!lastSeen) lastSeen = openFolder(stage, folder, reference)
    else if (!areSameFiles(lastSeen, folder)) {
      saveStageFiles(stage, folder, isRewound ? undefined : lastSeen)
      lastSeen = folder
    }
  }
}

/** Fills the folder and stores its changes. Returns the files once that is done. */
export function useStoredFolder(stage: StageId, reference: ShopFiles): ShopFiles | undefined {
  const folder = useShopFolder()
  const [keep] = useState(() => folderKeeper(stage, reference))
  const [handled, setHandled] = useState<ShopFiles | undefined>(undefined)
  useEffect(() => {
    keep(folder)
    setHandled(folder)
  }, [folder])
  return handled
}

/** Restarts the cluster with other files, and keeps the current ones as a backup. */
export async function replaceShopFolder(stage: StageId, files: ShopFiles): Promise<void> {
  backUpFiles(stage, await readShopFolder())
  saveStageFiles(stage, files)
  startOver()
}
