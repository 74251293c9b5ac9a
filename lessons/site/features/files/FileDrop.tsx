/** Accepts files that are dropped anywhere on a page with a workspace. The code that reads them is loaded on demand. */

import type { ComponentType } from 'preact'
import { currentCluster, showCluster } from '../../session/clusters.ts'
import { getState, setDroppedFiles } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import type { Strings } from '../../ui/strings.ts'
import { type DroppedItems, useFileDrop } from './use-file-drop.ts'

const DropHint = lazyComponent<object>(async () => (await import('./DropHint.tsx')).DropHint)
const ImportNotice = lazyComponent(async () => (await import('./ImportNotice.tsx')).ImportNotice)

interface FileDropProps {
  readonly strings: Strings
  readonly isRefused: boolean
  /** Handles the files. By default, they are imported. */
  readonly Notice?: ComponentType<{ readonly strings: Strings }> | undefined
}

function takeFiles(items: DroppedItems): void {
  const { promise, isPromiseShown } = getState()
  const isInExercise = currentCluster() === 'exercise' && !isPromiseShown
  if (promise?.onDrop && !isInExercise) promise.onDrop(items)
  else void showCluster().then((isShown) => isShown && setDroppedFiles(items))
}

export function FileDrop({ strings, isRefused, Notice = ImportNotice }: FileDropProps) {
  const isCovered = useUiState(({ promise, isPromiseShown = false }) => isPromiseShown && !promise?.onDrop)
  const isDragging = useFileDrop(takeFiles, isRefused || isCovered)
  const hasFiles = useUiState((state) => state.droppedFiles !== undefined)
  return (
    <>
      {isDragging && <DropHint />}
      {hasFiles && <Notice strings={strings} />}
    </>
  )
}
