/** Says whose files are in `~/shop`, and offers the other versions of the folder. */

import { useEffect } from 'preact/hooks'
import { PROJECT_STAGES, type ShopFiles, type StageId, stageNumber } from '#exercises/project/stages.ts'
import { isForeignSession, replaceShopFolder, useStoredFolder } from '../../features/project/shop-folder.ts'
import { areSameFiles, startingFiles, storedStage } from '../../features/project/stored-files.ts'
import { PROJECT_STRINGS, type ProjectStrings } from '../../features/project/strings.ts'
import type { Language } from '../../platform/language.ts'
import { showPane } from '../../session/panes.ts'
import { commandHistory } from '../../session/recording.ts'
import { dismissNotice, getState, setMainFile } from '../../session/state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'

interface FilesPanelProps {
  readonly stage: StageId
  readonly language: Language
  /** The reference files of the stage before. */
  readonly reference: ShopFiles
}

interface FolderVersion {
  readonly label: string
  readonly files: ShopFiles
}

function folderVersions(stage: StageId, reference: ShopFiles, strings: ProjectStrings): readonly FolderVersion[] {
  const ofStages = PROJECT_STAGES.flatMap(({ id }) => {
    const { files } = storedStage(id)
    return files ? { label: strings.filesOfStage(stageNumber(id)), files } : []
  })
  const backups = storedStage(stage).backups.map((files, index) => ({ label: strings.backup(index + 1), files }))
  return [{ label: strings.startingFiles, files: reference }, ...ofStages, ...backups]
}

const DATABASE_STAGES: readonly StageId[] = ['compose', 'neighbours', 'data']

/** The page itself fills the folder, so even a visit without input leaves a session. */
function dismissEmptyRestore(): void {
  if (getState().restored && commandHistory().length === 0) dismissNotice()
}

export function FilesPanel({ stage, language, reference }: FilesPanelProps) {
  const strings = PROJECT_STRINGS[language]
  const folder = useStoredFolder(stage, reference)
  useEffect(() => {
    if (!folder) return
    setMainFile(DATABASE_STAGES.includes(stage) ? 'shop/db.yaml' : 'shop/web.yaml')
    dismissEmptyRestore()
  }, [folder === undefined])
  const source = folder && (isForeignSession() ? 'foreign' : startingFiles(stage, reference).source)
  const others = folder
    ? folderVersions(stage, reference, strings).filter(({ files }) => !areSameFiles(files, folder))
    : []
  return (
    <section class="exercise project-files not-content" aria-label={strings.yourFiles}>
      <p role="status">
        <InlineCode text={strings[source ?? 'opening']} />
      </p>
      <p class="project-row">
        <button type="button" disabled={!folder} onClick={() => showPane('files')}>
          {strings.edit}
        </button>
        {Object.keys(folder ?? {}).map((name) => (
          <code key={name}>{name}</code>
        ))}
      </p>
      {others.length > 0 && (
        <details>
          <summary>{strings.otherFiles}</summary>
          <p class="project-help">{strings.replaceHelp}</p>
          <p class="project-row">
            {others.map(({ label, files }) => (
              <button
                key={label}
                type="button"
                title={Object.keys(files).join(', ')}
                onClick={() => replaceShopFolder(stage, files)}
              >
                {label}
              </button>
            ))}
          </p>
        </details>
      )}
    </section>
  )
}
