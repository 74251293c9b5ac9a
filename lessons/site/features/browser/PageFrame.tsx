/** Shows the HTML of a response in a sandboxed frame, and reports the links that the user follows. */
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { LINK_PREFIX, type SafeDocument } from './safe-document.ts'

interface PageFrameProps {
  readonly page: SafeDocument
  readonly title: string
  readonly follow: (url: string) => void
}

const POLL_MILLIS = 200

export function PageFrame({ page, title, follow }: PageFrameProps): JSX.Element {
  const frame = useRef<HTMLIFrameElement>(null)
  const followLink = (href: string | null | undefined): void => {
    const url = href?.startsWith(LINK_PREFIX) ? page.links[Number(href.slice(LINK_PREFIX.length))] : undefined
    if (url !== undefined) follow(url)
  }
  const onClick = (event: Event): void => {
    const link = (event.target as Element).closest('a, area')
    if (!link) return
    event.preventDefault()
    followLink(link.getAttribute('href'))
  }
  const listen = (): void => {
    for (const type of ['click', 'auxclick']) frame.current?.contentDocument?.addEventListener(type, onClick)
  }
  // A browser that calls no listener in a frame without scripts follows the link, which changes only the fragment.
  useEffect(() => {
    let seen: string | undefined
    const timer = setInterval(() => {
      const now = frame.current?.contentDocument?.URL
      if (now !== seen) followLink((seen = now))
    }, POLL_MILLIS)
    return () => clearInterval(timer)
  }, [])
  // The shared origin lets this page see the clicks. The frame cannot use it without `allow-scripts`, which must never be added.
  return <iframe ref={frame} title={title} sandbox="allow-same-origin" srcdoc={page.html} onLoad={listen} />
}
