/** The editor of the Files tab, for files that belong to no cluster, such as those of a promise. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { pageLanguage } from '../../platform/language.ts'
import { STRINGS } from '../../ui/strings.ts'
import type { FileProblem } from '../editor/problems.ts'
import { FileEditor } from '../search/FileEditor.tsx'
import { FileButtons } from './FileList.tsx'
import { Problems } from './Problems.tsx'
import { fileStrings } from './strings.ts'

interface FilesEditorProps {
  readonly files: Readonly<Record<string, string>>
  /** These come first, and the others can only be read. */
  readonly editable: readonly string[]
  /** A problem that only a run has shown. The editor opens its file at its line. */
  readonly cited: (FileProblem & { readonly file: string }) | undefined
  readonly onChange: (path: string, text: string) => void
  /** Ctrl-S */
  readonly onSave: () => void
}

export function FilesEditor({ files, editable, cited, onChange, onSave }: FilesEditorProps): JSX.Element {
  const paths = [...new Set([...editable, ...Object.keys(files)])]
  const [path, select] = useState(paths[0]!)
  const [checked, setChecked] = useState<{ readonly path: string; readonly problems: readonly FileProblem[] }>()
  const isReadOnly = !editable.includes(path)
  useEffect(() => cited && select(cited.file), [cited?.file])
  const citedHere = cited?.file === path ? [cited] : []
  // The editor's own explanation is in the reader's language.
  const problems = checked?.path === path && checked.problems.length > 0 ? checked.problems : citedHere
  return (
    <div class={paths.length > 1 ? 'files' : 'files single-file'}>
      <nav class="file-list" aria-label={STRINGS[pageLanguage()].files}>
        <FileButtons files={paths} current={path} select={select} />
      </nav>
      <div class="editing">
        <div class="editing-bar">
          <strong>{path}</strong>
          {isReadOnly ? (
            <span class="quiet">{fileStrings().readOnly}</span>
          ) : (
            <span class="quiet leave-editor">{fileStrings().leaveEditor}</span>
          )}
        </div>
        <FileEditor
          key={path}
          path={path}
          text={files[path] ?? ''}
          isReadOnly={isReadOnly}
          onChange={(text) => onChange(path, text)}
          citedLine={citedHere[0]?.line}
          onSave={onSave}
          onProblems={(found) => setChecked({ path, problems: found })}
        />
        {problems.length > 0 && <Problems problems={problems} />}
      </div>
    </div>
  )
}
