/** The course's map at the current frame, with the YAML of the selected object. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Selection } from '../../session/state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { RecordedMap } from '../map/ClusterMap.tsx'
import { useAnswer } from './connection.ts'
import { Diff, Listing, type PaneProps, Waiting } from './parts.tsx'
import { LIVE_STRINGS } from './strings.ts'

type Chosen = Selection & { readonly asksWhy?: boolean }

function ObjectDetails({
  ask,
  frame,
  language,
  chosen,
  close,
}: PaneProps & { readonly chosen: Chosen; readonly close: () => void }): JSX.Element {
  const strings = LIVE_STRINGS[language]
  const answer = useAnswer(
    () => ask('object', frame, chosen, chosen.asksWhy ? language : undefined),
    [ask, frame, chosen],
  )
  const { value } = answer
  return (
    <div class="live-object" aria-busy={answer.isPending}>
      <div class="live-row">
        <code>
          {chosen.resource.split('.')[0]}/{chosen.key.split('/').at(-1)}
        </code>
        <button type="button" class="live-close" aria-label={strings.close} onClick={close}>
          ×
        </button>
      </div>
      <div role="status">
        {value?.why && (
          <p>
            <InlineCode text={value.why} />
          </p>
        )}
        {value && <p class="live-note">{strings.objectStates[value.state]}</p>}
      </div>
      {!value && <Waiting answer={answer} language={language} />}
      {value?.state === 'changed' && <Diff lines={value.diff} />}
      {value?.yaml && (
        <details open={value.state !== 'changed'}>
          <summary>{strings.wholeYaml}</summary>
          <Listing>{value.yaml}</Listing>
        </details>
      )}
    </div>
  )
}

export function MapPane(props: PaneProps): JSX.Element {
  const { ask, frame, language } = props
  const [chosen, choose] = useState<Chosen>()
  const answer = useAnswer(() => ask('map', frame), [ask, frame])
  if (!answer.value) return <Waiting answer={answer} language={language} />
  return (
    <div class="live-map" aria-busy={answer.isPending}>
      <RecordedMap
        {...answer.value}
        language={language}
        selected={chosen}
        select={choose}
        askWhy={({ resource, key }) => choose({ resource, key, asksWhy: true })}
      />
      {chosen ? (
        <ObjectDetails key={chosen} {...props} chosen={chosen} close={() => choose(undefined)} />
      ) : (
        <p class="live-note">{LIVE_STRINGS[language].selectObject}</p>
      )}
    </div>
  )
}
