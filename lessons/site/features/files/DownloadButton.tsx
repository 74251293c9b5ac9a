/**
 * Downloads the files of the Files tab. The code for the archive is loaded when the button is pressed.
 *
 * The archive leaves out hidden files other than those in `.github`, and symbolic links. It does not keep file
 * permissions.
 */
import { PLACEHOLDER } from '#engine/cluster/terminal/imported-file-type.ts'
import { sessionQueries } from '../../session/cluster-worker.ts'
import { saveOpenFile } from '../../session/open-file.ts'
import { notify } from '../../session/state.ts'
import { isAddOn } from './file-choice.ts'
import { fileStrings } from './strings.ts'

/** The add-ons are left out, because they work only in the simulator. So are placeholders, which could replace the real files. */
async function downloadFiles(): Promise<void> {
  const unsaved = saveOpenFile()
  if (unsaved !== undefined) return notify(fileStrings().unsaved(unsaved))
  const [{ downloadWithPackage }, paths] = await Promise.all([import('./download.ts'), sessionQueries.files()])
  const read = async (path: string) => [path, (await sessionQueries.file(path)) ?? ''] as const
  const entries = await Promise.all(paths.filter((path) => !isAddOn(path)).map(read))
  const files = Object.fromEntries(entries.filter(([, text]) => text !== PLACEHOLDER))
  const isComplete = await downloadWithPackage('kubefold', files, import.meta.env.BASE_URL)
  if (!isComplete) notify(fileStrings().packageMissing)
}

export function DownloadButton() {
  const { download, downloadFailed } = fileStrings()
  return (
    <button type="button" onClick={() => downloadFiles().catch(() => notify(downloadFailed))}>
      {download}
    </button>
  )
}
