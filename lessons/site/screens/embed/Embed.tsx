/** Renders the contents of a `<kube-fold>` element's iframe: the workspace, and the tasks if the element has an exercise. */
import { useEffect, useState } from 'preact/hooks'
import { ExercisePanel } from '../../features/exercise/ExercisePanel.tsx'
import { embedRecordStore, embedSubmission } from '../../features/submission/collect.ts'
import { SubmissionForm } from '../../features/submission/SubmissionForm.tsx'
import { SUBMISSION_STRINGS } from '../../features/submission/strings.ts'
import { Explanation } from '../../features/tasks/Explanation.tsx'
import type { Language } from '../../platform/language.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { Workspace } from '../../workspace/Workspace.tsx'
import { answerExportRequests, applyTheme, emit, requestFile, requestSettings } from './host.ts'
import { type EmbeddedWorkspace, loadWorkspace } from './load.ts'
import { EMBED_STRINGS } from './strings.ts'

function emitGrade({ done, score, tasks }: Graded): void {
  const states = tasks.map(({ id, state }) => ({ id, met: state === 'met' }))
  emit({ name: 'grade', detail: { done, score: score.got, maxScore: score.of, tasks: states } })
}

async function open(language: Language): Promise<EmbeddedWorkspace> {
  if (parent === window) throw new Error(EMBED_STRINGS[language].notEmbedded)
  answerExportRequests()
  const workspace = await loadWorkspace(await requestSettings(), language, requestFile)
  const folder = workspace.origin.exercise?.exercise.id
  const { about } = workspace
  if (folder && about) embedRecordStore.at(workspace.name).save({ folder, about })
  return workspace
}

/** The embedding page downloads the file, and can send it elsewhere instead. */
function HandIn({ workspace, language }: { readonly workspace: EmbeddedWorkspace; readonly language: Language }) {
  const origin = /^embed\.(https?:\/\/[^/]+)\//.exec(workspace.name)?.[1]
  if (origin === undefined) return null
  return (
    <details class="exercise hand-in not-content">
      <summary>{SUBMISSION_STRINGS[language].title}</summary>
      <SubmissionForm
        language={language}
        collect={(name) => embedSubmission(name, origin)}
        deliver={(detail) => emit({ name: 'export', detail }, origin)}
      />
    </details>
  )
}

/** The workspace, or why there is none. Both are also reported to the embedding page. */
function useWorkspace(
  language: Language,
): readonly [workspace: EmbeddedWorkspace | undefined, error: string | undefined] {
  const [workspace, setWorkspace] = useState<EmbeddedWorkspace | undefined>(undefined)
  const [loadError, setLoadError] = useState<string | undefined>(undefined)
  const isReady = useUiState(({ frame }) => frame !== undefined)
  const isUnknown = useUiState((state) => state.loadError === 'no-such-cluster')
  const error = isUnknown ? EMBED_STRINGS[language].unknownPreset(workspace?.origin.preset ?? '') : loadError
  useEffect(() => {
    applyTheme()
    open(language).then(setWorkspace, ({ message }: Error) => setLoadError(message))
  }, [])
  useEffect(() => void (isReady && emit({ name: 'ready', detail: null })), [isReady])
  useEffect(() => {
    if (error === undefined) return
    setLoadError(error)
    emit({ name: 'error', detail: { message: error } })
  }, [error])
  return [workspace, error]
}

export function Embed({ language }: { readonly language: Language }) {
  const strings = EMBED_STRINGS[language]
  const [workspace, error] = useWorkspace(language)
  if (error !== undefined)
    return (
      <div class="embed message not-content" role="alert">
        <strong>{strings.failed}</strong>
        <p>{error}</p>
      </div>
    )
  if (!workspace) return <div class="embed message not-content">{strings.loading}</div>
  const id = workspace.origin.exercise?.exercise.id
  return (
    <div class={id === undefined ? 'embed' : 'embed with-tasks'}>
      {id !== undefined && (
        <div class="embed-tasks">
          <ExercisePanel exercise={id} language={language} prose={workspace.prose} onGrade={emitGrade}>
            {workspace.prose && <Explanation prose={workspace.prose} language={language} />}
          </ExercisePanel>
          <HandIn workspace={workspace} language={language} />
        </div>
      )}
      <Workspace kind="embed" name={workspace.name} language={language} origin={workspace.origin} />
    </div>
  )
}
