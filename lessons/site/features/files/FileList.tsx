/**
 * The names in the Files tab. The samples and add-ons, which few lessons need, are folded at the end. So are the folders
 * of a long list.
 */
import { useState } from 'preact/hooks'
import { ADD_ONS, type FileGroups } from './file-choice.ts'

interface FileButtonsProps {
  readonly files: readonly string[]
  readonly current: string | undefined
  readonly select: (file: string) => void
}

export const FileButtons = ({ files, current, select }: FileButtonsProps) => (
  <ul>
    {files.map((file) => (
      <li key={file}>
        <button type="button" aria-current={file === current ? 'true' : undefined} onClick={() => select(file)}>
          {file}
        </button>
      </li>
    ))}
  </ul>
)

function FoldedFiles({ label, ...list }: FileButtonsProps & { readonly label: string }) {
  if (list.files.length === 0) return null
  return (
    <details open={list.files.includes(list.current ?? '')}>
      <summary>{label}</summary>
      <FileButtons {...list} />
    </details>
  )
}

/** `prefix` is the path of the folder that holds the files, with its final slash. */
type TreeProps = FileButtonsProps & { readonly prefix: string }

/** Its contents are rendered only while it is open, because a repository may have thousands of files. */
function Folder({ name, ...tree }: TreeProps & { readonly name: string }) {
  const [isOpen, setOpen] = useState(tree.current?.startsWith(tree.prefix) ?? false)
  return (
    <details class="folder" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{name}</summary>
      {isOpen && <FileTree {...tree} />}
    </details>
  )
}

function FileTree({ files, prefix, current, select }: TreeProps) {
  const byName = new Map<string, string[]>()
  for (const file of files) {
    const name = /^[^/]*\/?/.exec(file.slice(prefix.length))![0]
    if (!byName.has(name)) byName.set(name, [])
    byName.get(name)!.push(file)
  }
  return (
    <ul class="file-tree">
      {[...byName].map(([name, inner]) => (
        <li key={name}>
          {name.endsWith('/') ? (
            <Folder name={name} files={inner} prefix={prefix + name} current={current} select={select} />
          ) : (
            <button type="button" aria-current={inner[0] === current || undefined} onClick={() => select(inner[0]!)}>
              {name}
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}

const MAX_FLAT_LIST = 20

interface FileListProps extends Omit<FileButtonsProps, 'files'> {
  readonly groups: FileGroups
  readonly samplesLabel: string
}

export const FileList = ({ groups, samplesLabel, ...shared }: FileListProps) => (
  <>
    {groups.own.length > MAX_FLAT_LIST ? (
      <FileTree files={groups.own} prefix="" {...shared} />
    ) : (
      <FileButtons files={groups.own} {...shared} />
    )}
    <FoldedFiles label={samplesLabel} files={groups.samples} {...shared} />
    <FoldedFiles label={ADD_ONS} files={groups.addOns} {...shared} />
  </>
)
