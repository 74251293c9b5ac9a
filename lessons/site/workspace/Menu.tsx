/**
 * The workspace's one menu. It has every control that the page allows and does not show.
 *
 * Its groups are Open (the other views, a second terminal and the keyboard shortcuts), Map, Time (Pause, Speed up, Run
 * until idle, Redo and Rewind), and Your work (Share a link, adding and downloading files, and Start over). Rewind
 * opens a timeline, on which the reader drags to an earlier state and goes on from there with "Undo to here". Start
 * over asks first, because it cannot be undone. A lesson adds a tab for a view that it teaches.
 */
import type { ComponentChildren, JSX } from 'preact'
import { ImportButtons } from '../features/files/ImportButtons.tsx'
import { MapOptions } from '../features/map/MapOptions.tsx'
import { sendCommand, sessionQueries } from '../session/cluster-worker.ts'
import { isAssessment } from '../session/page-kind.ts'
import { foldUpperPane, showPane } from '../session/panes.ts'
import { copyLink } from '../session/share.ts'
import { notify } from '../session/state.ts'
import { showSecondTerminal } from '../session/terminals.ts'
import { useIsDump, useUiState } from '../session/use-ui-state.ts'
import { activityButton, useActivities } from './Activities.tsx'
import styles from './menu.css?inline'
import { MENU_STRINGS } from './menu-strings.ts'
import { PresetSelect } from './PresetSelect.tsx'
import { StartOver } from './StartOver.tsx'
import { useOfferedPanes } from './use-panes.ts'
import type { SectionProps } from './workspace-props.ts'

export interface MenuProps extends SectionProps {
  readonly isPhone: boolean
  readonly isFolded: boolean
  readonly showTimeline: () => void
  readonly showHelp: () => void
}

const Group = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }): JSX.Element => (
  <fieldset>
    <legend>{title}</legend>
    {children}
  </fieldset>
)

interface EntryProps {
  readonly label: string
  readonly title?: string
  readonly disabled?: boolean
  readonly onClick: () => void
}

const Entry = ({ label, ...button }: EntryProps): JSX.Element => (
  <button type="button" {...button}>
    {label}
  </button>
)

function Views({ kind, language, strings, isPhone, isFolded, showHelp }: MenuProps): JSX.Element {
  const texts = MENU_STRINGS[language]
  const isEditing = useUiState(({ frame }) => frame?.editing !== undefined)
  const panes = useOfferedPanes(kind).filter(({ name }) => name !== 'map')
  const canFold = !isPhone && kind !== 'embed' && kind !== 'strict-exam'
  return (
    <Group title={texts.open}>
      {panes.map(({ name, label }) => (
        <Entry key={name} label={label[language]} onClick={() => showPane(name)} />
      ))}
      <Entry label={texts.secondTerminal} onClick={showSecondTerminal} />
      {canFold && (
        <Entry label={texts.terminalOnly} disabled={isFolded || isEditing} onClick={() => foldUpperPane(true)} />
      )}
      <Entry label={strings.keysHelp} onClick={showHelp} />
    </Group>
  )
}

function Time({ kind, language, strings, showTimeline }: MenuProps): JSX.Element {
  const texts = MENU_STRINGS[language]
  const speed = useUiState(({ frame }) => frame?.speed)
  const canRedo = useUiState(({ frame }) => frame?.redoable)
  const isStrict = kind === 'strict-exam'
  const setSpeed = (next: number) => (): void => sendCommand({ type: 'setSpeed', speed: next })
  return (
    <Group title={texts.time}>
      {!isStrict && <Entry label={texts.rewind} onClick={showTimeline} />}
      {!isStrict && (
        <Entry label={speed === 0 ? strings.play : strings.pause} onClick={setSpeed(speed === 0 ? 1 : 0)} />
      )}
      <Entry label={texts.speedUp} disabled={speed === 100} onClick={setSpeed(speed === 10 ? 100 : 10)} />
      <Entry label={texts.untilIdle} title={texts.untilIdleHint} onClick={() => sendCommand({ type: 'settle' })} />
      {!isStrict && <Entry label={texts.redo} disabled={!canRedo} onClick={() => sendCommand({ type: 'redo' })} />}
    </Group>
  )
}

function Work({ kind, language, strings, origin, isPhone }: MenuProps): JSX.Element {
  const texts = MENU_STRINGS[language]
  const isRunning = useUiState(({ frame }) => frame !== undefined)
  const share = async (): Promise<void> => notify(await copyLink(await sessionQueries.link(), strings))
  return (
    <Group title={texts.yourWork}>
      {!isAssessment(kind) && kind !== 'embed' && (
        <Entry label={texts.share} title={texts.shareHint} disabled={!isRunning} onClick={share} />
      )}
      <ImportButtons />
      <StartOver label={strings.startOver} />
      {kind === 'playground' && isPhone && <PresetSelect strings={strings} preset={origin.preset} />}
    </Group>
  )
}

export function Menu(props: MenuProps): JSX.Element {
  const activities = useActivities(props)
  const isDump = useIsDump()
  const isStrict = props.kind === 'strict-exam'
  return (
    <div class="stage-menu-groups">
      <style>{styles}</style>
      {props.isPhone && activities.length > 1 && (
        <Group title={MENU_STRINGS[props.language].workOn}>{activities.map(activityButton)}</Group>
      )}
      <Views {...props} />
      {!isStrict && (
        <Group title={props.strings.map}>
          <MapOptions {...props} />
        </Group>
      )}
      {!isDump && <Time {...props} />}
      {!isStrict && !isDump && <Work {...props} />}
    </div>
  )
}
