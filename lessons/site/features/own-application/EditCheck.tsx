/** The second step: the learner reads the Check, and may edit it. The manifests can be edited too, because they may not start yet. */
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { prose } from '#shared/markup.ts'
import { Card } from '#shared/player/card.ts'
import type { Language } from '../../platform/language.ts'
import { FilesEditor } from '../files/FilesEditor.tsx'
import { useAnswer } from '../player/connection.ts'
import { PROMISE_STRINGS } from '../promises/strings.ts'
import { textPathsOf } from './folder.ts'
import { OWN_STRINGS } from './strings.ts'
import { ownWorker } from './worker.ts'

interface EditCheckProps {
  readonly source: CheckSource
  readonly language: Language
  readonly tools: ComponentChildren
  readonly onChange: (source: CheckSource) => void
  /** It is called only if the files can be played. */
  readonly onAttack: () => void
}

export function EditCheck({ source, language, tools, onChange, onAttack }: EditCheckProps): JSX.Element {
  const strings = OWN_STRINGS[language]
  const { files, path: checkPath } = source
  // The files that "Attack it" has sent to be validated. An edit clears them, which also hides the problem that they had.
  const [asked, setAsked] = useState<CheckSource>()
  const { value, error, isPending } = useAnswer(
    async () => asked && ownWorker.call.readOwnPromise(asked, language),
    [asked],
  )
  const answer = isPending ? undefined : value
  const problem = answer && 'message' in answer ? answer : undefined
  useEffect(() => void (answer && !problem && onAttack()), [answer])
  const attack = (): void => setAsked({ ...source })
  const edit = (path: string, text: string): void => {
    setAsked(undefined)
    onChange({ ...source, files: { ...files, [path]: text } })
  }
  const cited = problem && Object.hasOwn(files, problem.file) ? problem : undefined

  function lead(): ComponentChildren {
    if (error !== undefined) return strings.unreadable(error)
    if (!problem) return prose(strings.readCheck)
    const place = `${problem.file}:${problem.line}`
    return [PROMISE_STRINGS[language].undecidedAt(place), !cited && <small>{problem.message}</small>]
  }
  return (
    <Card
      language={language}
      title={strings.checkTitle}
      lead={lead()}
      controls={tools}
      status={asked && isPending && strings.deploying}
      actions={
        <button type="button" class="main" onClick={attack}>
          {PROMISE_STRINGS[language].stages.attack}
        </button>
      }
    >
      <div class="promise-editor">
        <FilesEditor
          {...{ files, cited }}
          editable={[checkPath, ...textPathsOf(files)]}
          onChange={edit}
          onSave={attack}
        />
      </div>
    </Card>
  )
}
