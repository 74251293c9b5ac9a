/** Accepts files that are dropped anywhere on a page with a workspace. The code that reads them is loaded on demand. */

import { showCluster } from '../../session/clusters.ts'
import { setDroppedFiles } from '../../session/connection.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Strings } from '../../ui/strings.ts'
import { LaterPane } from '../../workspace/LaterPane.tsx'
import { useFileDrop } from './use-file-drop.ts'

export function FileDrop({ strings, isRefused }: { readonly strings: Strings; readonly isRefused: boolean }) {
  const isDragging = useFileDrop((items) => void showCluster().then(() => setDroppedFiles(items)), isRefused)
  const hasFiles = useUiState((state) => state.droppedFiles !== undefined)
  return (
    <>
      {isDragging && <LaterPane name="dropHint" strings={strings} />}
      {hasFiles && <LaterPane name="importNotice" strings={strings} />}
    </>
  )
}
