/** The Check, and one of its other files beside it. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { getOwn } from '#engine/std/own.ts'
import { FileEditor } from '../../features/search/FileEditor.tsx'
import { looksLikeCheck } from './add-files.ts'
import type { WorkbenchStrings } from './strings.ts'
import type { Work } from './use-work.ts'

interface Props {
  readonly work: Work
  readonly onRun: () => void
  readonly strings: WorkbenchStrings
}

interface ChoiceProps {
  readonly label: string
  readonly paths: readonly string[]
  readonly path: string | undefined
  readonly onChoose: (path: string) => void
}

const FileChoice = ({ label, paths, path, onChoose }: ChoiceProps): JSX.Element => (
  <>
    <b>{label}</b>
    {paths.length > 1 ? (
      <select aria-label={label} value={path} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
        {paths.map((one) => (
          <option key={one} value={one}>
            {one}
          </option>
        ))}
      </select>
    ) : (
      <code>{path}</code>
    )}
  </>
)

export function Editors({ work, onRun, strings }: Props): JSX.Element {
  // An edit may rename the Check or change what it expects, so the name and the titles of a link no longer apply.
  const { name: _name, titles: _titles, ...source } = work.source
  const { files } = source
  const paths = Object.keys(files)
  const others = paths.filter((path) => path !== source.path)
  const [chosen, setChosen] = useState<string>()
  const shown = others.find((path) => path === chosen) ?? others.find((path) => /\.ya?ml$/.test(path)) ?? others[0]
  const checks = paths.filter((path) => path === source.path || looksLikeCheck(files[path]!))
  const editorOf = (path: string): JSX.Element => (
    <FileEditor
      key={`${work.name} ${path}`}
      path={path}
      text={getOwn(files, path) ?? ''}
      onChange={(text) => work.edit({ ...source, files: { ...files, [path]: text } })}
      onSave={onRun}
    />
  )
  const removeShown = (): void =>
    work.replace(work.name, {
      ...source,
      files: Object.fromEntries(Object.entries(files).filter(([path]) => path !== shown)),
    })
  return (
    <div class="workbench-editors">
      <section aria-label={strings.check}>
        <header>
          <FileChoice
            label={strings.check}
            paths={checks}
            path={source.path}
            onChoose={(path) => work.edit({ ...source, path })}
          />
        </header>
        {editorOf(source.path)}
      </section>
      <section aria-label={strings.manifests}>
        <header>
          <FileChoice label={strings.manifests} paths={others} path={shown} onChoose={setChosen} />
          {others.length > 1 && (
            <button type="button" onClick={removeShown}>
              {strings.remove}
            </button>
          )}
        </header>
        {shown === undefined ? <p>{strings.noManifests}</p> : editorOf(shown)}
        {shown !== undefined && files[shown] === '' && <p>{strings.ownHint}</p>}
      </section>
    </div>
  )
}
