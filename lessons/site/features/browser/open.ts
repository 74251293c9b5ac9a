/** Opens an address in the Browser tab. The first load contains this file, but not the pane. */

import { showPane } from '../../session/panes.ts'
import { getState, type Selection, select, showUrl } from '../../session/state.ts'

/** The address of the start page. `about:cluster#RESOURCE/KEY` leads to the first link of that object. */
export const START_PAGE = 'about:cluster'

const SERVING = ['services', 'ingresses.networking.k8s.io', 'httproutes.gateway.networking.k8s.io']

/** The address that opens a Service, an Ingress or an HTTPRoute. Undefined for any other object. */
export const browserUrlOf = ({ resource, key }: Selection): string | undefined =>
  SERVING.includes(resource) ? `${START_PAGE}#${resource}/${key}` : undefined

export function openInBrowser(url: string): void {
  // The inspector would cover the page.
  if (getState().selected) select(undefined)
  showUrl(url)
  showPane('browser')
}

/** A name without a dot, an IP address, or a domain that the internet does not have. */
const LOCAL_HOST = /^[^.]*$|^[\d.]+$|\.(?:svc|local|localhost|internal|test|example|default|(?:nip|sslip)\.io)$/

function isClusterHost(host: string): boolean {
  const { routes = [], services = [] } = getState().scene ?? {}
  return (
    LOCAL_HOST.test(host) ||
    services.some(({ key }) => key === host.split('.').reverse().join('/')) ||
    routes.some(({ hosts }) => hosts.includes(host) || hosts.includes(host.replace(/^[^.]*/, '*')))
  )
}

let hasPane = true

/** A strict exam has no Browser tab. */
export function offerBrowser(isOffered: boolean): void {
  hasPane = isOffered
}

/** Opens a URL of the terminal. The real browser never gets one of the cluster, which would mean a host of the user's network. */
export function followLink(url: string): void {
  if (!isClusterHost(new URL(url).hostname)) open(url, '_blank', 'noopener')
  else if (hasPane) openInBrowser(url)
}
