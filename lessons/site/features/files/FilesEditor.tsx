/** The editor of the Files tab, for files that belong to no cluster, such as those of a promise. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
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
  readonly onChange: (path: string, text: string) => void
  /** Ctrl-S */
  readonly onSave: () => void
}

export function FilesEditor({ files, editable, onChange, onSave }: FilesEditorProps): JSX.Element {
  const paths = [...new Set([...editable, ...Object.keys(files)])]
  const [path, select] = useState(paths[0]!)
  const [checked, setChecked] = useState<{ readonly path: string; readonly problems: readonly FileProblem[] }>()
  const isReadOnly = !editable.includes(path)
  return (
    <div class={paths.length > 1 ? 'files' : 'files single-file'}>
      <nav class="file-list" aria-label={STRINGS[pageLanguage()].files}>
        <FileButtons files={paths} current={path} select={select} />
      </nav>
      <div class="editing">
        <div class="editing-bar">
          <strong>{path}</strong>
          {isReadOnly && <span class="quiet">{fileStrings().readOnly}</span>}
        </div>
        <FileEditor
          key={path}
          path={path}
          text={files[path] ?? ''}
          isReadOnly={isReadOnly}
          onChange={(text) => onChange(path, text)}
          onSave={onSave}
          onProblems={(problems) => setChecked({ path, problems })}
        />
        {checked?.path === path && <Problems problems={checked.problems} />}
      </div>
    </div>
  )
}
