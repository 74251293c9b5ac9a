/**
 * The `<kube-fold>` element, which is served as embed.js. The cluster runs in an iframe. Files are fetched here, in the
 * embedding page, so that a teacher's own server needs no CORS headers.
 */
import { downloadFile, type SubmissionFile } from '../../features/submission/file.ts'
import {
  type EmbedEvent,
  type EmbedSettings,
  type ExportRequest,
  type FileResult,
  type FrameMessage,
  isFigureName,
  type ManifestSource,
} from './protocol.ts'

const script = (document.currentScript ?? document.querySelector('script[src$="/embed.js"]')) as HTMLScriptElement
const SITE = new URL('.', script.src)

const absolute = (url: string): string =>
  URL.canParse(url, document.baseURI) ? new URL(url, document.baseURI).href : url

/** Removes the indentation that the surrounding HTML gives to every line. */
function dedent(text: string): string {
  const lines = text
    .replace(/^\s*\n/, '')
    .trimEnd()
    .split('\n')
  const indent = Math.min(...lines.filter((line) => line.trim() !== '').map((line) => line.search(/\S/)))
  return `${lines.map((line) => line.slice(indent)).join('\n')}\n`
}

function manifestsOf(element: HTMLElement): readonly ManifestSource[] {
  const urls = (element.getAttribute('manifests') ?? '').split(/\s+/).filter(Boolean)
  const inline = [...element.querySelectorAll<HTMLElement>('script[type="text/yaml"]')]
  return [
    ...urls.map((url) => ({ name: url.replace(/[?#].*/, '').replace(/.*\//, ''), url: absolute(url) })),
    ...inline.map(({ dataset, textContent }) => ({ name: dataset.name ?? '', text: dedent(textContent ?? '') })),
  ]
}

function settingsOf(element: HTMLElement): EmbedSettings {
  const exercise = element.getAttribute('exercise')?.replace(/exercise\.yaml$/, './')
  const figure = element.getAttribute('figure') ?? undefined
  const position = [...document.querySelectorAll<HTMLElement>('kube-fold')].indexOf(element)
  return {
    key: `${location.origin}${location.pathname}#${element.id || position}`,
    preset: element.getAttribute('preset') ?? undefined,
    manifests: manifestsOf(element),
    exercise: exercise ? absolute(exercise.replace(/\/?$/, '/')) : undefined,
    figure: figure === undefined || isFigureName(figure) ? figure : absolute(figure),
  }
}

/** The iframe gets only the files that the element names. */
const isNamed = ({ manifests, exercise, figure }: EmbedSettings, url: string): boolean =>
  url === figure ||
  manifests.some((source) => 'url' in source && source.url === url) ||
  (exercise !== undefined && url.startsWith(exercise))

async function readFile(settings: EmbedSettings, url: string): Promise<FileResult> {
  if (!isNamed(settings, absolute(url))) return { error: 'the file is outside the folder of the exercise' }
  try {
    const response = await fetch(url, { cache: 'no-cache' })
    return response.ok ? { text: await response.text() } : { error: `the server answered with HTTP ${response.status}` }
  } catch {
    return { error: 'the request failed. Serve the file over HTTP, from the origin of this page or with CORS headers' }
  }
}

const isParsed = (): Promise<unknown> =>
  new Promise((resolve) =>
    document.readyState === 'loading' ? addEventListener('DOMContentLoaded', resolve, { once: true }) : resolve(null),
  )

function createFrame(element: HTMLElement): HTMLIFrameElement {
  const language = element.closest('[lang]')?.getAttribute('lang') ?? ''
  const page = element.hasAttribute('figure') ? 'embed/figure/' : 'embed/'
  const url = new URL(/^zh/i.test(language) ? `zh-cn/${page}` : page, SITE)
  const theme = element.getAttribute('theme')
  if (theme) url.hash = new URLSearchParams({ theme }).toString()
  return Object.assign(document.createElement('iframe'), {
    loading: 'lazy',
    allow: 'clipboard-read; clipboard-write',
    title: element.title || 'kubefold',
    src: url.href,
  })
}

const STYLE = `:host { display: block; height: 40rem; overflow: hidden; border: 1px solid #8886; border-radius: 0.5rem }
:host([figure]) { height: auto; max-width: 44rem }
:host([hidden]) { display: none }
iframe { display: block; width: 100%; height: 100%; max-height: 100%; border: 0 }`

class KubeFold extends HTMLElement {
  #frame: HTMLIFrameElement | undefined
  /** Resolves when the page in the iframe listens for messages. */
  #listening: Promise<void> | undefined
  #onListening: (() => void) | undefined

  readonly #onMessage = async ({ source, origin, data, ports }: MessageEvent<FrameMessage>): Promise<void> => {
    if (source !== this.#frame?.contentWindow || origin !== SITE.origin) return
    this.#onListening?.()
    await isParsed()
    if (data.type === 'settings') ports[0]?.postMessage(settingsOf(this))
    else if (data.type === 'file') ports[0]?.postMessage(await readFile(settingsOf(this), data.url))
    else if (data.type === 'height') this.#frame.style.height = `${Math.ceil(data.pixels)}px`
    else if (data.type === 'event') this.#dispatch(data)
  }

  #dispatch({ name, detail }: EmbedEvent): void {
    const event = new CustomEvent(`kubefold-${name}`, { detail, bubbles: true, cancelable: name === 'export' })
    if (this.dispatchEvent(event) && name === 'export') downloadFile(detail)
  }

  /** The learner's solutions of all exercises on this page's origin, as a file for `kubefold grade`. */
  async exportSolutions(name: string): Promise<SubmissionFile> {
    const frame = this.#frame
    if (typeof name !== 'string' || name.trim() === '') throw new TypeError("exportSolutions: give the learner's name.")
    if (!frame || !this.isConnected) throw new Error('exportSolutions: add the <kube-fold> element to the page first.')
    frame.loading = 'eager'
    await this.#listening
    return new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel()
      port1.onmessage = ({ data }: MessageEvent<SubmissionFile>) => resolve(data)
      frame.contentWindow?.postMessage({ type: 'export', name } satisfies ExportRequest, SITE.origin, [port2])
    })
  }

  connectedCallback(): void {
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' })
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(STYLE)
    root.adoptedStyleSheets = [sheet]
    this.#frame = createFrame(this)
    this.#listening = new Promise((resolve) => {
      this.#onListening = resolve
    })
    root.replaceChildren(this.#frame)
    addEventListener('message', this.#onMessage)
  }

  disconnectedCallback(): void {
    removeEventListener('message', this.#onMessage)
  }
}

if (!customElements.get('kube-fold')) customElements.define('kube-fold', KubeFold)
