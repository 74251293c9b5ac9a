/** The Browser tab: an address bar, and what the simulated cluster answers at that address. */
import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { nameIn } from '../../ui/cluster/object-names.ts'
import { ShopView } from '../storefront/ShopPage.tsx'
import STYLE from './browser.css?inline'
import { readableText, sourceOf } from './content.ts'
import { goBack, type Navigation, navigate, reload, type Shown, useNavigation } from './navigation.ts'
import { START_PAGE } from './open.ts'
import { PageFrame } from './PageFrame.tsx'
import { StartPage } from './StartPage.tsx'
import { BROWSER_STRINGS, type BrowserStrings } from './strings.ts'
import { VisitDetails } from './VisitDetails.tsx'

interface BarButtonProps {
  readonly label: string
  /** The path of its icon. */
  readonly icon: string
  readonly onClick: () => void
  readonly isDisabled?: boolean
  readonly isPressed?: boolean
}

/** A button that has just been pressed keeps the focus, which `disabled` would take from it. */
const BarButton = ({ label, icon, onClick, isDisabled, isPressed }: BarButtonProps): JSX.Element => (
  <button
    type="button"
    title={label}
    aria-label={label}
    aria-disabled={isDisabled}
    aria-pressed={isPressed}
    onClick={() => isDisabled || onClick()}
  >
    <svg viewBox="0 0 16 16" aria-hidden="true">
      <path d={icon} />
    </svg>
  </button>
)

/** Not a form, which the sandbox around an embedded cluster may not submit. */
function AddressField({ navigation, strings }: { readonly navigation: Navigation; readonly strings: BrowserStrings }) {
  const address = navigation.url === START_PAGE ? '' : navigation.url
  const [text, setText] = useState(address)
  useLayoutEffect(() => setText(address), [navigation.id])
  const onKeyDown = ({ key, isComposing }: KeyboardEvent): void => {
    if (key === 'Enter' && !isComposing) navigate(text)
    if (key === 'Escape') setText(address)
  }
  return (
    <input
      value={text}
      onInput={({ currentTarget }) => setText(currentTarget.value)}
      onKeyDown={onKeyDown}
      aria-label={strings.address}
      placeholder={strings.addressHint}
      inputMode="url"
      autocapitalize="off"
      autocomplete="off"
      spellcheck={false}
      enterkeyhint="go"
    />
  )
}

interface ContentProps {
  readonly shown: Shown
  readonly showsSource: boolean
  readonly language: Language
}

function Content({ shown, showsSource, language }: ContentProps): JSX.Element {
  const strings = BROWSER_STRINGS[language]
  if (shown.type === 'failed') return <p class="opening">{`${strings.failed} ${shown.message}`}</p>
  if (shown.type !== 'visit')
    return shown.type === 'start' ? <StartPage strings={strings} /> : <p class="opening">{strings.invalid}</p>
  const { url, result, access, shop } = shown.visit
  if (access.type === 'internet') return <p class="opening">{strings.internet(new URL(url).hostname)}</p>
  if ('error' in result) {
    if (result.error === 'redirect-loop') return <p class="opening">{strings.redirectLoop}</p>
    const outcome = result.error === 'no-such-host' ? 'no-service' : result.error
    return <ShopView visit={{ outcome, millis: 0 }} language={language} />
  }
  if (showsSource) return <pre>{sourceOf(result)}</pre>
  if (shop) return <ShopView visit={shop} language={language} />
  if (shown.page) return <PageFrame page={shown.page} title={strings.pageAt(url)} follow={navigate} />
  return result.body === '' ? <p class="opening">{strings.empty}</p> : <pre>{readableText(result.body)}</pre>
}

/** What a screen reader announces after a load. */
function summaryOf({ shown, isLoading }: Navigation, strings: BrowserStrings): string {
  if (isLoading) return strings.loading
  if (shown.type !== 'visit')
    return { start: strings.startTitle, invalid: strings.invalid, failed: strings.failed }[shown.type]
  const { result, pod } = shown.visit
  if ('error' in result) return strings.noResponse
  return pod ? `${result.status}, ${strings.answeredBy} ${nameIn(pod)}` : result.status
}

/** A link or a button that opens a page disappears with the one before, so the new page takes the focus. */
function useFocusAfterLoad(id: number) {
  const view = useRef<HTMLElement>(null)
  const browsed = useUiState((state) => state.browsed)
  useEffect(() => {
    const isLost = document.activeElement === document.body
    if (isLost && id > 0) view.current?.focus({ preventScroll: true })
  }, [id, browsed])
  return view
}

export function BrowserPane({ language }: { readonly language: Language }): JSX.Element {
  const strings = BROWSER_STRINGS[language]
  const navigation = useNavigation()
  const { id, shown, earlier, recent, isLoading } = navigation
  const [showsSource, setShowsSource] = useState(false)
  const view = useFocusAfterLoad(id)
  const hasResponse = shown.type === 'visit' && 'code' in shown.visit.result
  return (
    <div class="browser-pane" data-loading={isLoading || undefined}>
      <style>{STYLE}</style>
      <div class="browser-bar">
        <BarButton
          label={strings.back}
          icon="M13 8H3m4.5-4.5L3 8l4.5 4.5"
          onClick={goBack}
          isDisabled={earlier.length === 0}
        />
        <BarButton label={strings.reload} icon="M13 8a5 5 0 1 1-1.5-3.6L13 6m0-3.5V6H9.5" onClick={reload} />
        <BarButton
          label={strings.home}
          icon="M2.5 7.5 8 2.5l5.5 5M4 6.5V13h8V6.5"
          onClick={() => navigate(START_PAGE)}
        />
        <AddressField navigation={navigation} strings={strings} />
        <BarButton
          label={strings.source}
          icon="M5 4.5 1.5 8 5 11.5m6-7L14.5 8 11 11.5M9 3 7 13"
          onClick={() => setShowsSource(!showsSource)}
          isDisabled={!hasResponse}
          isPressed={showsSource}
        />
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a page that scrolls must be reachable by keyboard */}
      <section class="browser-view" ref={view} tabIndex={0} aria-label={strings.page}>
        <Content key={id} shown={shown} showsSource={showsSource} language={language} />
      </section>
      {shown.type === 'visit' && <VisitDetails visit={shown.visit} recent={recent} language={language} />}
      <p class="visually-hidden" role="status">
        {summaryOf(navigation, strings)}
      </p>
    </div>
  )
}
