/** The first page of the Browser tab, with a link to every Ingress, HTTPRoute and Service. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { isStopped } from '../../platform/failures.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import { isSystemNamespace } from '../../ui/cluster/system-namespaces.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { browserQueries } from './ask.ts'
import { navigate } from './navigation.ts'
import type { Site } from './sites.ts'
import type { BrowserStrings } from './strings.ts'

const REFRESH_MILLIS = 700

const isSystem = ({ key }: Site): boolean => key === 'default/kubernetes' || isSystemNamespace(key.split('/')[0])

function useSites(): readonly Site[] | Error | undefined {
  const [sites, setSites] = useState<readonly Site[] | Error>()
  const isOpening = useUiState((state) => state.opening)
  useEffect(() => {
    if (isOpening) return
    let isCurrent = true
    const keepAsking = async (): Promise<void> => {
      while (isCurrent) {
        if (!document.hidden) setSites(await browserQueries.sites())
        await new Promise((resolve) => setTimeout(resolve, REFRESH_MILLIS))
      }
    }
    keepAsking().catch((error) => isStopped(error) || setSites(error))
    return () => {
      isCurrent = false
    }
  }, [isOpening])
  return sites
}

function SiteRow({ site, strings }: { readonly site: Site; readonly strings: BrowserStrings }): JSX.Element {
  const { kind, key, type, urls } = site
  const isLocal = kind === 'localhost'
  return (
    <li>
      <span class="browser-site">
        <KindIcon kind={isLocal ? 'Node' : kind} />
        <strong>{isLocal ? kind : key.replace(/^default\//, '')}</strong>
        <span class="quiet">{isLocal ? strings.workstation : type ? `${kind} · ${type}` : kind}</span>
      </span>
      <span class="browser-links">
        {urls.map((url) => (
          // Not an anchor, which could be opened in the real browser.
          <button key={url} type="button" class="browser-link" onClick={() => navigate(url)}>
            {url}
          </button>
        ))}
        {urls.length === 0 && <span class="quiet">{kind === 'Service' ? strings.noPort : strings.noAddress}</span>}
      </span>
    </li>
  )
}

export function StartPage({ strings }: { readonly strings: BrowserStrings }): JSX.Element {
  const sites = useSites()
  const showsSystem = useUiState((state) => state.system)
  if (sites instanceof Error) return <p class="opening">{`${strings.failed} ${sites.message}`}</p>
  if (!sites) return <p class="opening">{strings.loading}</p>
  const shown = sites.filter((site) => showsSystem || !isSystem(site))
  return (
    <div class="browser-start">
      <h2>{strings.startTitle}</h2>
      <p>
        <InlineCode text={shown.length > 0 ? strings.startHelp : strings.noSites} />
      </p>
      <ul>
        {shown.map((site) => (
          <SiteRow key={`${site.resource} ${site.key}`} site={site} strings={strings} />
        ))}
      </ul>
    </div>
  )
}
