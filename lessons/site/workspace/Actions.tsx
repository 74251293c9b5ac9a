/** The controls that a cluster always has: Undo, Wait, and the button of the menu with all the others. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { clockText } from '../features/time/clock-text.ts'
import { sendCommand } from '../session/cluster-worker.ts'
import { INITIAL_STATE } from '../session/state.ts'
import { useIsDump, useUiState } from '../session/use-ui-state.ts'
import { ICONS } from '../ui/icons.tsx'
import { lazyComponent } from '../ui/lazy-component.tsx'
import type { MenuProps } from './Menu.tsx'

const WAIT_MILLIS = 30_000

const Menu = lazyComponent(async () => (await import('./Menu.tsx')).Menu)

/** It shows tenths of a second only while the time stands still. */
function Clock({ label }: { readonly label: string }): JSX.Element {
  const text = useUiState(({ frame }) => {
    const exact = clockText(frame ? frame.now - frame.start : 0)
    return frame?.speed === 0 || frame?.isViewingPast ? exact : exact.slice(0, -2)
  })
  return (
    <output class="clock" title={label} aria-label={label} aria-live="off">
      {text}
    </output>
  )
}

function TimeControls({ strings, kind }: MenuProps): JSX.Element {
  const canUndo = useUiState(({ frame }) => frame?.undoable)
  const canWait = useUiState(({ frame }) => frame?.isViewingPast === false)
  return (
    <>
      {kind !== 'strict-exam' && (
        <button
          type="button"
          title={strings.undoHint}
          disabled={!canUndo}
          onClick={() => sendCommand({ type: 'undo' })}
        >
          {ICONS.undo}
          {strings.undo}
        </button>
      )}
      <button type="button" disabled={!canWait} onClick={() => sendCommand({ type: 'wait', millis: WAIT_MILLIS })}>
        {ICONS.quiet}
        {strings.waitButton}
      </button>
      <Clock label={strings.timeLabel} />
    </>
  )
}

/** It runs before the entry's own action, which may move the focus. An entry's dialog is inside the menu, and would be hidden with it. */
function closeOnChoice({ target, currentTarget }: JSX.TargetedMouseEvent<HTMLElement>): void {
  if ((target as Element).closest('button:not([aria-haspopup=dialog])')) currentTarget.hidePopover()
}

export function Actions(props: MenuProps): JSX.Element {
  const { strings } = props
  const isDump = useIsDump()
  const isHydrated = useUiState((state) => state !== INITIAL_STATE)
  const [needsMenu, setNeedsMenu] = useState(false)
  const loadMenu = (): void => setNeedsMenu(true)
  return (
    <div class="stage-actions">
      {!isDump && <TimeControls {...props} />}
      <button
        type="button"
        class="more"
        popovertarget="stage-menu"
        disabled={!isHydrated}
        onPointerEnter={loadMenu}
        onClick={loadMenu}
      >
        {strings.more}
        {ICONS.fold}
      </button>
      <div id="stage-menu" class="stage-menu" popover="auto" onClickCapture={closeOnChoice}>
        {needsMenu && <Menu {...props} />}
      </div>
    </div>
  )
}
