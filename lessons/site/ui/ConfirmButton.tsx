/** A button whose action cannot be undone, and which therefore asks first. */
import { useRef } from 'preact/hooks'

interface ConfirmButtonProps {
  readonly label: string
  readonly question: string
  readonly help: string
  readonly no: string
  readonly yes: string
  readonly onConfirm: () => void
}

export function ConfirmButton({ label, question, help, no, yes, onConfirm }: ConfirmButtonProps) {
  const dialog = useRef<HTMLDialogElement>(null)
  const confirm = () => {
    dialog.current?.close()
    onConfirm()
  }
  return (
    <>
      <button type="button" aria-haspopup="dialog" onClick={() => dialog.current?.showModal()}>
        {label}
      </button>
      <dialog ref={dialog} class="help exam-end" aria-label={question}>
        <strong>{question}</strong>
        <p>{help}</p>
        <form method="dialog">
          <button type="submit">{no}</button>
          <button type="button" class="main" onClick={confirm}>
            {yes}
          </button>
        </form>
      </dialog>
    </>
  )
}
