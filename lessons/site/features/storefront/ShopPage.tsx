/** A browser window with what one customer got from the shop: its page, a server's error, or the browser's own. */
import type { ComponentChildren, JSX } from 'preact'
import type { ShopVisit, VisitOutcome } from '#exercises/project/visit.ts'
import type { Language } from '../../platform/language.ts'
import { BrokenPage, PRODUCT_DRAWINGS } from './drawings.tsx'
import { STOREFRONT_STRINGS, type StorefrontStrings } from './strings.ts'
import { gradeOf, loadTimeText } from './visit-grade.ts'
// Every lesson links both style sheets. With one importer, they cost one request.
import './shop-page.css'
import './live-shop.css'

/** As Chromium names them. */
const BROWSER_ERRORS: Readonly<Partial<Record<VisitOutcome, string>>> = {
  'no-service': 'ERR_NAME_NOT_RESOLVED',
  refused: 'ERR_CONNECTION_REFUSED',
  unreachable: 'ERR_ADDRESS_UNREACHABLE',
  timeout: 'ERR_TIMED_OUT',
}

interface ContentProps {
  readonly visit: ShopVisit
  readonly strings: StorefrontStrings
}

const Shop = ({ visit: { orders }, strings }: ContentProps): JSX.Element => (
  <div class="shop-front">
    <div class="shop-sign">
      <strong>{strings.shopName}</strong>
      {orders !== undefined && <span class="shop-orders">{strings.orders(orders)}</span>}
    </div>
    <div class="shop-products">
      {PRODUCT_DRAWINGS.map((Drawing, index) => (
        <div key={strings.products[index]} class="shop-product">
          <Drawing />
          <span>
            {strings.products[index]} <b>{strings.prices[index]}</b>
          </span>
        </div>
      ))}
    </div>
  </div>
)

function Content({ visit, strings }: ContentProps): JSX.Element {
  if (visit.outcome === 'shop') return <Shop visit={visit} strings={strings} />
  const code = BROWSER_ERRORS[visit.outcome]
  const heading = <strong>{visit.status ?? strings.outcomes[visit.outcome]}</strong>
  if (code === undefined)
    return (
      <div class="shop-server-error">
        <div>
          {heading}
          {visit.text}
        </div>
      </div>
    )
  return (
    <div class="shop-browser-error">
      <BrokenPage />
      {heading}
      <span>{code}</span>
    </div>
  )
}

/** The page alone, for a window that has its own address bar and status line. */
export const ShopView = ({
  visit,
  language,
}: {
  readonly visit: ShopVisit
  readonly language: Language
}): JSX.Element => (
  <div class="shop-view">
    <Content visit={visit} strings={STOREFRONT_STRINGS[language]} />
  </div>
)

function StatusLine({ visit, strings }: ContentProps): JSX.Element {
  const isSlow = gradeOf(visit) === 'slow'
  return (
    <div class="shop-status">
      <span class="shop-server">{visit.pod ?? strings.noResponse}</span>
      <span class="shop-image">{visit.image}</span>
      {visit.millis > 0 && (
        <span class="shop-time">
          {isSlow && `${strings.slow} `}
          {loadTimeText(visit.millis)}
        </span>
      )}
    </div>
  )
}

interface ShopPageProps {
  /** Without one, the window is still waiting. */
  readonly visit: ShopVisit | undefined
  readonly language: Language
  /** A live window is waiting for a slow response, which takes this many milliseconds. */
  readonly loadsFor?: number | undefined
  /** Buttons for the address bar. */
  readonly children?: ComponentChildren
}

export function ShopPage({ visit, language, loadsFor, children }: ShopPageProps): JSX.Element {
  const strings = STOREFRONT_STRINGS[language]
  return (
    <div class="shop-window" data-outcome={visit?.outcome} data-grade={visit && gradeOf(visit)}>
      <div class="shop-bar">
        <span class="shop-dots" />
        <span class="shop-address">http://web</span>
        {children}
      </div>
      <div class="shop-view">
        {visit ? <Content visit={visit} strings={strings} /> : <div class="shop-browser-error">{strings.waiting}</div>}
        {loadsFor !== undefined && (
          <div class="shop-loading" style={{ '--loads-for': `${loadsFor}ms` }}>
            {strings.waiting}
          </div>
        )}
      </div>
      {visit && <StatusLine visit={visit} strings={strings} />}
    </div>
  )
}
