/** Shows the run of a trial in the player, with the page that a customer gets at each moment. */

import type { JSX } from 'preact'
import styles from '#shared/player/player.css?inline'
import { Player } from '#shared/player/player.ts'
import type { Language } from '../../../platform/language.ts'
import { PlayerPanel } from '../../player/PlayerPanel.tsx'
import { ShopPage } from '../../storefront/ShopPage.tsx'
import { PROJECT_STRINGS } from '../strings.ts'
import type { Replay } from './replay.ts'

interface TrialRunPanelProps {
  readonly replay: Replay
  readonly isOutdated: boolean
  readonly language: Language
  readonly onClose: () => void
}

export function TrialRunPanel({
  replay: { run, visits },
  isOutdated,
  language,
  onClose,
}: TrialRunPanelProps): JSX.Element {
  const strings = PROJECT_STRINGS[language]
  const render = (frame: number) => (
    <div class="trial-visit">
      <ShopPage visit={visits[frame]!} language={language} />
    </div>
  )
  return (
    <PlayerPanel title={strings.trialRun} language={language} onClose={onClose}>
      <style>{styles}</style>
      <p role="status">{isOutdated && <strong>{strings.outdated}</strong>}</p>
      <Player run={run} language={language} panes={[{ id: 'customer', title: strings.customerSees, render }]} />
    </PlayerPanel>
  )
}
