/** A field for a condition, with completion and its error. It is a plain input until the editor has loaded. */
import type { JSX } from 'preact'
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { ConditionNames } from './completion.ts'
import type { ConditionEditor } from './condition-editor.ts'
import styles from './condition-input.css?inline'
import type { ConditionError } from './errors.ts'

interface ConditionInputProps {
  readonly value: string
  readonly onChange: (value: string) => void
  readonly onSubmit: (value: string) => void
  readonly language: Language
  readonly error?: ConditionError | undefined
  readonly names?: ConditionNames | undefined
  readonly label?: string
  readonly placeholder?: string
}

const LABELS: Readonly<Record<Language, string>> = { en: 'Condition', 'zh-cn': '条件' }

const PLACEHOLDERS: Readonly<Record<Language, string>> = {
  en: 'Type a condition, or press ↓ for suggestions',
  'zh-cn': '输入条件，或按 ↓ 查看建议',
}

export function ConditionInput(props: ConditionInputProps): JSX.Element {
  const { value, error, language, label = LABELS[language], placeholder = PLACEHOLDERS[language] } = props
  const latest = useRef(props)
  latest.current = props
  const parent = useRef<HTMLDivElement>(null)
  const fallback = useRef<HTMLInputElement>(null)
  const errorId = useId()
  const code = useLazyModule(() => import('./condition-editor.ts'))
  const [editor, setEditor] = useState<ConditionEditor>()
  useLayoutEffect(() => {
    if (typeof code !== 'object') return
    const opened = code.openConditionEditor(parent.current!, fallback.current!.value, {
      language,
      label,
      placeholder,
      errorId,
      names: () => latest.current.names,
      changed: (text) => text !== latest.current.value && latest.current.onChange(text),
      submit: (text) => latest.current.onSubmit(text),
    })
    if (document.activeElement === fallback.current) opened.focus()
    setEditor(opened)
    return opened.dispose
  }, [code])
  useLayoutEffect(() => editor?.setText(value), [editor, value])
  useEffect(() => editor?.setError(error), [editor, error?.message, error?.column])
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || event.isComposing) return
    event.preventDefault()
    props.onSubmit(value)
  }
  return (
    <div class={`condition-input not-content${error ? ' invalid' : ''}`}>
      <style>{styles}</style>
      <div ref={parent} />
      {!editor && (
        <input
          ref={fallback}
          value={value}
          placeholder={placeholder}
          aria-label={label}
          aria-describedby={errorId}
          autocapitalize="off"
          spellcheck={false}
          onInput={({ currentTarget }) => props.onChange(currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      )}
      <p id={errorId} class="condition-error" aria-live="polite">
        {error && <InlineCode text={error.message} />}
      </p>
    </div>
  )
}
