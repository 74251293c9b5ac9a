/** The files of the run, with their secrets masked. */
import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { SourceTarget } from '#shared/player/lane.ts'
import { useAnswer } from './connection.ts'
import { Listing, type PaneProps, Waiting } from './parts.tsx'
import { LIVE_STRINGS } from './strings.ts'

function MarkedText({ text, line }: { readonly text: string; readonly line: number }): JSX.Element {
  const mark = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const listing = mark.current!.parentElement!
    listing.closest('details')!.open = true
    listing.scrollTo(0, mark.current!.offsetTop - listing.clientHeight / 2)
    listing.scrollIntoView({ block: 'nearest' })
    listing.focus({ preventScroll: true })
  }, [line])
  const lines = text.split(/(?<=\n)/)
  return (
    <>
      {lines.slice(0, line - 1).join('')}
      <mark ref={mark}>{lines[line - 1]}</mark>
      {lines.slice(line).join('')}
    </>
  )
}

export function FilesPane({
  ask,
  language,
  target,
}: PaneProps & { readonly target: SourceTarget | undefined }): JSX.Element {
  const answer = useAnswer(() => ask('files'), [ask])
  const { value: place, isPending } = useAnswer(async () => target && ask('place', target), [ask, target])
  if (!answer.value) return <Waiting answer={answer} language={language} />
  return (
    <div class="live-files" aria-busy={answer.isPending}>
      {target && !place && !isPending && <p role="status">{LIVE_STRINGS[language].notInFiles}</p>}
      {answer.value.map(({ path, text, isMasked }, index) => (
        <details key={path} open={target ? path === place?.file : index === 0}>
          <summary>
            <code>{path}</code>
          </summary>
          {isMasked && <p class="live-note">{LIVE_STRINGS[language].masked}</p>}
          <Listing>{place?.file === path ? <MarkedText key={target} text={text} line={place.line} /> : text}</Listing>
        </details>
      ))}
    </div>
  )
}
