/** Stands in for a view whose code could not be downloaded. A reload helps also after the site was published again. */
import type { JSX } from 'preact'
import { pageLanguage } from '../platform/language.ts'
import { STRINGS } from './strings.ts'

export const ReloadButton = (): JSX.Element => (
  <button type="button" onClick={() => location.reload()}>
    {STRINGS[pageLanguage()].reloadPage}
  </button>
)

export const NotLoaded = (): JSX.Element => (
  <div class="notice warning not-loaded" role="alert">
    <p>{STRINGS[pageLanguage()].paneNotLoaded}</p>
    <ReloadButton />
  </div>
)
