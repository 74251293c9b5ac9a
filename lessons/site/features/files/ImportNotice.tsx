/** Adds the dropped or chosen files to the session as one action, and says what has arrived. */

import { useEffect, useState } from 'preact/hooks'
import { shellWord } from '#engine/std/shell-word.ts'
import { pageLanguage } from '../../platform/language.ts'
import { queriesOf, sendCommand, sessionQueries } from '../../session/cluster-worker.ts'
import { saveOpenFile } from '../../session/open-file.ts'
import { lastSession } from '../../session/recording.ts'
import { getState, setDroppedFiles, setMainFile } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { Strings } from '../../ui/strings.ts'
import { workFolderOf } from './file-choice.ts'
import styles from './import.css?inline'
import { listFiles } from './list-files.ts'
import type { ReadFiles } from './read-files.ts'
import { fileStrings } from './strings.ts'

const filesQueries = queriesOf<typeof import('./queries.ts')>('files/queries')

interface Outcome extends ReadFiles {
  /** The number of the session's actions, with this import. */
  readonly actionCount: number
}

const refused = (reason: string): Outcome => ({ files: [], count: 0, remarks: [reason], actionCount: 0 })

async function addFiles(items: readonly (FileSystemEntry | File)[], strings: Strings): Promise<Outcome> {
  const chosen = await listFiles(items)
  if (getState().frame?.isViewingPast) return refused(strings.pastReadOnly)
  saveOpenFile()
  const prefix = workFolderOf(getState().preset)
  const read = await filesQueries.read({ chosen, prefix, language: pageLanguage() })
  if (read.files.length === 0) return { ...read, actionCount: 0 }
  sendCommand({ type: 'inject', fact: { type: 'files/imported', terminal: 'main', files: read.files } })
  await sessionQueries.commandsApplied()
  const manifest = read.files.find(({ path, text }) => text !== undefined && /^(?!(.*\/)?\.).*\.ya?ml$/.test(path))
  if (manifest) setMainFile(manifest.path)
  return { ...read, actionCount: getState().actionCount }
}

function summaryOf({ files, count, folder }: Outcome): string {
  const { added, unchanged, nothingAdded } = fileStrings()
  const place = folder === undefined ? '~' : `~/${folder}`
  if (count === 0) return nothingAdded
  return files.length === 0 ? unchanged(place) : added(files.length, place)
}

export function ImportNotice({ strings }: { readonly strings: Strings }) {
  const items = useUiState((state) => state.droppedFiles)
  const actionCount = useUiState((state) => state.actionCount)
  const [outcome, setOutcome] = useState<Outcome | undefined>(undefined)
  const { reading, failed, typeCommand } = fileStrings()
  const close = () => setDroppedFiles(undefined)
  useEffect(() => {
    setOutcome(undefined)
    if (items) void addFiles(items, strings).then(setOutcome, () => setOutcome(refused(failed)))
  }, [items])
  useEffect(() => {
    if (outcome && actionCount < outcome.actionCount) close()
  }, [actionCount])
  const canUndo = outcome?.actionCount === actionCount && lastSession()?.actions.at(-1)?.fact.type === 'files/imported'
  const command = outcome?.folder && `cd ~/${shellWord(outcome.folder)}`
  return (
    <div class={`notice imported${outcome?.count === 0 ? ' warning' : ''}`}>
      <style>{styles}</style>
      <div role="status">
        <p>
          <InlineCode text={outcome ? summaryOf(outcome) : reading} />
        </p>
        {outcome?.remarks.map((remark) => (
          <p key={remark} class="remark">
            {remark}
          </p>
        ))}
      </div>
      {command && (
        <button type="button" title={typeCommand} onClick={() => suggestCommand(command)}>
          ▸ <code>{command}</code>
        </button>
      )}
      {canUndo && (
        <button type="button" onClick={() => sendCommand({ type: 'undo' })}>
          {strings.undo}
        </button>
      )}
      <button type="button" onClick={close}>
        {strings.dismiss}
      </button>
    </div>
  )
}
