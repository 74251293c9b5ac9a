/** The state of the Browser tab: its page, the way back, and the recent answers. It lasts while other tabs are shown. */
import { signal } from '@preact/signals-core'
import { useSignal } from '../../platform/use-signal.ts'
import { getState, subscribe, type UiState, whenOpened } from '../../session/state.ts'
import { typedUrlOf } from './address.ts'
import { browserQueries } from './ask.ts'
import { isMarkup, mediaTypeOf } from './content.ts'
import { START_PAGE } from './open.ts'
import { type FetchResource, type SafeDocument, safeDocumentOf } from './safe-document.ts'
import type { Visit } from './visit.ts'

export type Shown =
  | { readonly type: 'start' | 'invalid' }
  | { readonly type: 'failed'; readonly message: string }
  | { readonly type: 'visit'; readonly visit: Visit; readonly page: SafeDocument | undefined }

/** One load of the address that is shown. */
export interface RecentAnswer {
  readonly id: number
  readonly pod: string | undefined
  /** Undefined if there was no response. */
  readonly code: number | undefined
}

export interface Navigation {
  /** It differs for each load. */
  readonly id: number
  readonly url: string
  readonly shown: Shown
  readonly isLoading: boolean
  /** The earlier addresses, oldest first. */
  readonly earlier: readonly string[]
  /** Oldest first. */
  readonly recent: readonly RecentAnswer[]
}

const MAX_RECENT = 8

const INITIAL: Navigation = {
  id: 0,
  url: START_PAGE,
  shown: { type: 'start' },
  isLoading: false,
  earlier: [],
  recent: [],
}

const navigation = signal(INITIAL)
/** Counts the loads. Only the last one that has begun is shown. */
let loads = 0
let handled: UiState['browsed']

function change(changes: Partial<Navigation>): void {
  navigation.value = { ...navigation.peek(), ...changes }
}

const fetchResource: FetchResource = async (url, type) => {
  const { result } = await browserQueries.request(url, loads)
  return 'code' in result && result.code < 400 && mediaTypeOf(result) === type ? result.body : undefined
}

/** The address of an object stands for its first link. */
async function resolve(address: string): Promise<string> {
  if (!address.startsWith(`${START_PAGE}#`)) return address
  const sites = await browserQueries.sites()
  return sites.find(({ resource, key }) => address === `${START_PAGE}#${resource}/${key}`)?.urls[0] ?? START_PAGE
}

async function load(address: string, attempt: number): Promise<Pick<Navigation, 'url' | 'shown'>> {
  await whenOpened()
  const text = await resolve(address)
  if (text === START_PAGE || text === '') return { url: START_PAGE, shown: { type: 'start' } }
  const url = typedUrlOf(text)
  if (!url) return { url: text, shown: { type: 'invalid' } }
  const visit = await browserQueries.request(url.href, attempt)
  const { result } = visit
  const html = 'code' in result && !visit.shop && isMarkup(result) ? result.body : undefined
  const page = html === undefined ? undefined : await safeDocumentOf(html, visit.url, fetchResource)
  return { url: visit.url, shown: { type: 'visit', visit, page } }
}

function answersOf(id: number, shown: Shown): readonly RecentAnswer[] {
  if (shown.type !== 'visit') return []
  const { pod, result } = shown.visit
  return [{ id, pod, code: 'code' in result ? result.code : undefined }]
}

/** @param earlier The way back from the new page, if it is not that from the present one. */
async function go(address: string, earlier?: readonly string[]): Promise<void> {
  const id = ++loads
  change({ isLoading: true })
  const { url, shown } = await load(address, id).catch(({ message }: Error) => ({
    url: address,
    shown: { type: 'failed', message } as const,
  }))
  if (id !== loads) return
  const isSame = url === navigation.peek().url
  change({
    id,
    url,
    shown,
    isLoading: false,
    earlier: earlier ?? (isSame ? navigation.peek().earlier : [...navigation.peek().earlier, navigation.peek().url]),
    recent: [...(isSame ? navigation.peek().recent : []), ...answersOf(id, shown)].slice(-MAX_RECENT),
  })
}

export const navigate = (address: string): void => void go(address.trim())

export const reload = (): void => void go(navigation.peek().url, navigation.peek().earlier)

export const goBack = (): void =>
  void go(navigation.peek().earlier.at(-1) ?? START_PAGE, navigation.peek().earlier.slice(0, -1))

/** Opens what the rest of the page asks for, and forgets the pages of a cluster that has been replaced. */
function followUiState(): void {
  const { browsed, opening } = getState()
  if (browsed !== handled) {
    handled = browsed
    if (browsed) navigate(browsed.url)
  }
  if (!opening || browsed || navigation.peek().id + Number(navigation.peek().isLoading) === 0) return
  loads++
  change(INITIAL)
}

subscribe(followUiState)
followUiState()

export const useNavigation = (): Navigation => useSignal(navigation)
