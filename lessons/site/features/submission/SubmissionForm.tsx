/** The form in which a learner exports their solutions as one file. It then says what the file contains. */
import { useState } from 'preact/hooks'
import { NAME_LENGTH, type Submission } from '#shared/submission.ts'
import type { Language } from '../../platform/language.ts'
import { courseSubmission } from './collect.ts'
import { downloadFile, fileOf, type SubmissionFile } from './file.ts'
import { SUBMISSION_STRINGS } from './strings.ts'
import STYLE from './submission.css?inline'

interface SubmissionFormProps {
  readonly language: Language
  readonly collect?: (name: string) => Submission
  readonly deliver?: (file: SubmissionFile) => void
}

/** A sandboxed page blocks downloads without an error, so the text is also offered for copying. */
function Contents({ file, language }: { readonly file: SubmissionFile; readonly language: Language }) {
  const strings = SUBMISSION_STRINGS[language]
  const { exercises, withoutSession } = file
  return (
    <>
      <p>{exercises.length === 0 ? strings.empty : strings.contains(file.fileName, exercises.length)}</p>
      {exercises.length > 0 && <p class="ids">{exercises.join(', ')}</p>}
      {withoutSession.length > 0 && <p>{strings.withoutSession}</p>}
      {withoutSession.length > 0 && <p class="ids">{withoutSession.join(', ')}</p>}
      {exercises.length > 0 && (
        <details>
          <summary>{strings.noDownload}</summary>
          <label>
            {strings.copy}
            <textarea readOnly rows={3} value={file.text} onFocus={({ currentTarget }) => currentTarget.select()} />
          </label>
        </details>
      )}
    </>
  )
}

export function SubmissionForm({ language, collect = courseSubmission, deliver = downloadFile }: SubmissionFormProps) {
  const strings = SUBMISSION_STRINGS[language]
  const [name, setName] = useState('')
  const [file, setFile] = useState<SubmissionFile | undefined>(undefined)
  const isNamed = name.trim() !== ''
  const submit = () => {
    const made = fileOf(collect(name))
    setFile(made)
    if (made.exercises.length > 0) deliver(made)
  }
  // Not a <form>, which a sandbox without allow-forms would not submit.
  return (
    <fieldset class="submission">
      <style>{STYLE}</style>
      <legend>{strings.title}</legend>
      <p>{strings.help}</p>
      <label>
        {strings.name}
        <input
          value={name}
          maxLength={NAME_LENGTH}
          autocomplete="name"
          onInput={({ currentTarget }) => setName(currentTarget.value)}
          onKeyDown={({ key, isComposing }) => key === 'Enter' && !isComposing && isNamed && submit()}
        />
      </label>
      <button type="button" disabled={!isNamed} onClick={submit}>
        {strings.download}
      </button>
      <div role="status">{file && <Contents file={file} language={language} />}</div>
    </fieldset>
  )
}
