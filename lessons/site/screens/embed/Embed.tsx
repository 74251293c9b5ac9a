/** Renders the contents of a `<kube-fold>` element's iframe: the stage, and the tasks if the element has an exercise. */
import { useEffect, useState } from 'preact/hooks'
import { ExercisePanel } from '../../features/exercise/ExercisePanel.tsx'
import { embedRecordStore, embedSubmission } from '../../features/submission/collect.ts'
import { SubmissionForm } from '../../features/submission/SubmissionForm.tsx'
import { SUBMISSION_STRINGS } from '../../features/submission/strings.ts'
import { Explanation } from '../../features/tasks/Explanation.tsx'
import type { Language } from '../../platform/language.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { Stage } from '../../workspace/Stage.tsx'
import { answerExportRequests, applyTheme, emit, requestFile, requestSettings } from './host.ts'
import { type EmbeddedStage, loadStage } from './load.ts'
import { EMBED_STRINGS } from './strings.ts'

function emitGrade({ done, score, tasks }: Graded): void {
  const states = tasks.map(({ id, state }) => ({ id, met: state === 'met' }))
  emit({ name: 'grade', detail: { done, score: score.got, maxScore: score.of, tasks: states } })
}

async function open(language: Language): Promise<EmbeddedStage> {
  if (parent === window) throw new Error(EMBED_STRINGS[language].notEmbedded)
  answerExportRequests()
  const stage = await loadStage(await requestSettings(), language, requestFile)
  const folder = stage.origin.exercise?.exercise.id
  const { about } = stage
  if (folder && about) embedRecordStore.at(stage.name).save({ folder, about })
  return stage
}

/** The embedding page downloads the file, and can send it elsewhere instead. */
function HandIn({ stage, language }: { readonly stage: EmbeddedStage; readonly language: Language }) {
  const origin = /^embed\.(https?:\/\/[^/]+)\//.exec(stage.name)?.[1]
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

/** The stage, or why there is none. Both are also reported to the embedding page. */
function useStage(language: Language): readonly [stage: EmbeddedStage | undefined, error: string | undefined] {
  const [stage, setStage] = useState<EmbeddedStage | undefined>(undefined)
  const [loadError, setLoadError] = useState<string | undefined>(undefined)
  const isReady = useUiState(({ frame }) => frame !== undefined)
  const isUnknown = useUiState((state) => state.loadError === 'no-such-cluster')
  const error = isUnknown ? EMBED_STRINGS[language].unknownPreset(stage?.origin.preset ?? '') : loadError
  useEffect(() => {
    applyTheme()
    open(language).then(setStage, ({ message }: Error) => setLoadError(message))
  }, [])
  useEffect(() => void (isReady && emit({ name: 'ready', detail: null })), [isReady])
  useEffect(() => {
    if (error === undefined) return
    setLoadError(error)
    emit({ name: 'error', detail: { message: error } })
  }, [error])
  return [stage, error]
}

export function Embed({ language }: { readonly language: Language }) {
  const strings = EMBED_STRINGS[language]
  const [stage, error] = useStage(language)
  if (error !== undefined)
    return (
      <div class="embed message not-content" role="alert">
        <strong>{strings.failed}</strong>
        <p>{error}</p>
      </div>
    )
  if (!stage) return <div class="embed message not-content">{strings.loading}</div>
  const id = stage.origin.exercise?.exercise.id
  return (
    <div class={id === undefined ? 'embed' : 'embed with-tasks'}>
      {id !== undefined && (
        <div class="embed-tasks">
          <ExercisePanel exercise={id} language={language} prose={stage.prose} onGrade={emitGrade}>
            {stage.prose && <Explanation prose={stage.prose} language={language} />}
          </ExercisePanel>
          <HandIn stage={stage} language={language} />
        </div>
      )}
      <Stage kind="embed" name={stage.name} language={language} origin={stage.origin} />
    </div>
  )
}
