/** The manifests of a promise, one at a time. Those that a repair may change come first. */
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { CHECK_FILE, type PromiseTask } from '#exercises/promises/task.ts'

interface FileTabsProps {
  readonly task: PromiseTask
  /** A word after the name of the file. */
  readonly noteOf?: (path: string) => string | undefined
  readonly render: (path: string) => ComponentChildren
}

export function FileTabs({ task: { editable, files }, noteOf, render }: FileTabsProps): JSX.Element {
  const paths = [...new Set([...editable, ...Object.keys(files)])].filter((path) => path !== CHECK_FILE)
  const [shown, show] = useState(paths[0]!)
  return (
    <div class="promise-files">
      <div class="promise-tabs">
        {paths.map((path) => (
          <button key={path} type="button" aria-pressed={path === shown} onClick={() => show(path)}>
            {path} <small>{noteOf?.(path)}</small>
          </button>
        ))}
      </div>
      {render(shown)}
    </div>
  )
}
