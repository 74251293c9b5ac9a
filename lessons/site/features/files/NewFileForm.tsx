/** The field that creates a file, or opens one by its name. */
import { useRef, useState } from 'preact/hooks'
import type { Strings } from '../../ui/strings.ts'
import { fileStrings } from './strings.ts'

/** A request for the editor to take the focus. It returns what the user has typed or pasted while the editor loaded. */
export type HeldText = () => string

interface NewFileFormProps {
  readonly strings: Strings
  readonly create: (name: string, held: HeldText) => Promise<boolean>
}

export function NewFileForm({ strings, create }: NewFileFormProps) {
  const [name, setName] = useState('')
  const input = useRef<HTMLInputElement>(null)
  const holder = useRef<HTMLTextAreaElement>(null)
  const take = (): string => {
    const { value } = holder.current!
    holder.current!.value = ''
    return value
  }
  const submit = async (event: Event) => {
    event.preventDefault()
    const typed = input.current!.value.trim()
    if (typed === '') return
    // Text may be left from a file that could not be created or opened.
    holder.current!.value = ''
    holder.current!.focus()
    if (await create(typed, take)) setName('')
    else input.current!.focus()
  }
  return (
    <form onSubmit={submit}>
      <input
        ref={input}
        name="name"
        value={name}
        onInput={({ currentTarget }) => setName(currentTarget.value)}
        aria-label={strings.fileName}
        placeholder={`+ ${fileStrings().newFile}`}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
      />
      {name.trim() !== '' && (
        <button type="submit" class="main">
          {fileStrings().create}
        </button>
      )}
      <textarea ref={holder} class="held-text" tabIndex={-1} aria-label={fileStrings().newFile} />
    </form>
  )
}
