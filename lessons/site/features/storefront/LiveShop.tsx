/** The shop's page as the learner's cluster serves it now, with the recent visits and the cause of a failure. */
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { ShopVisit } from '#exercises/project/visit.ts'
import type { Language } from '../../platform/language.ts'
import { useCluster } from '../../session/clusters.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { useViewport } from '../pictures/use-picture.ts'
import { hidesCause } from './hides-cause.ts'
import { RECENT_VISITS } from './recent-visits.ts'
import { ShopPage } from './ShopPage.tsx'
import { STOREFRONT_STRINGS, type StorefrontStrings } from './strings.ts'
import { useVisits, type Visits } from './use-visits.ts'
import { gradeOf } from './visit-grade.ts'

const PLACES = Array.from({ length: RECENT_VISITS }, (_, index) => index - RECENT_VISITS)

interface RecentVisitsProps {
  readonly recent: readonly ShopVisit[]
  readonly strings: StorefrontStrings
}

function RecentVisits({ recent, strings }: RecentVisitsProps): JSX.Element {
  const served = recent.filter(({ outcome }) => outcome === 'shop').length
  const label = strings.recent(served, recent.length)
  return (
    <div class="shop-visits" role="img" aria-label={label} title={label}>
      {PLACES.map((place) => {
        const visit = recent.at(place)
        return <i key={place} data-grade={visit && gradeOf(visit)} />
      })}
      <span>{strings.recentShort(served, recent.length)}</span>
    </div>
  )
}

function noteOf({ latest, error }: Visits, strings: StorefrontStrings, isInExercise: boolean): string {
  if (error !== undefined) return `${strings.failed} ${error}`
  if (!latest || hidesCause(isInExercise, location.pathname)) return ''
  return latest.visit.outcome === 'no-service' ? strings.noService : (latest.cause ?? '')
}

interface LiveShopProps {
  readonly language: Language
  /** On a narrow screen the lesson's text has its own copy, which the other panes cover. */
  readonly isInText?: boolean
}

export function LiveShop({ language, isInText = false }: LiveShopProps): JSX.Element {
  const strings = STOREFRONT_STRINGS[language]
  const section = useRef<HTMLElement>(null)
  const { isVisible } = useViewport(section)
  const isCovered = useUiState(({ pane }) => isInText && pane !== 'lesson')
  const [visits, reload] = useVisits(language, isVisible && !isCovered)
  const { latest, recent, loadsFor } = visits
  const note = noteOf(visits, strings, useCluster() === 'exercise')
  return (
    <section class="live-shop not-content" ref={section} aria-label={strings.title} hidden={isCovered}>
      <ShopPage visit={latest?.visit} language={language} loadsFor={loadsFor}>
        <button type="button" class="shop-reload" aria-label={strings.reload} title={strings.reload} onClick={reload}>
          <svg viewBox="0 0 14 14" aria-hidden="true">
            <path d="M12 7a5 5 0 1 1-1.6-3.7L12 5M12 1.5V5H8.5" />
          </svg>
        </button>
      </ShopPage>
      {note !== '' && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a long cause scrolls
        <p class="shop-cause" tabIndex={0}>
          <InlineCode text={note} />
        </p>
      )}
      {recent.length > 0 && <RecentVisits recent={recent.map(({ visit }) => visit)} strings={strings} />}
      <p class="visually-hidden" role="status">
        {latest && strings.outcomes[latest.visit.outcome]}
      </p>
    </section>
  )
}
