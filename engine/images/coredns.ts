/**
 * The CoreDNS process: it opens its ports and serves /health and /ready. The `dns` module resolves queries from
 * CoreDNS's view of the cluster.
 */
import { own } from '../std/own.ts'
import { httpServer, textResponse } from './web-server.ts'

const HEALTH_RESPONSES: Readonly<Record<string, string>> = { '/health': 'OK', '/ready': 'OK' }

/** The startup log. */
export const BANNER = '.:53\nCoreDNS-1.13.1\nlinux/amd64, go1.25.2, 1db4568\n'

export const coredns = httpServer({
  ports: [53, 8080, 8181, 9153],
  banner: BANNER,
  handle: ({ path }) => {
    const text = own(HEALTH_RESPONSES, path)
    return text === undefined ? textResponse('404 page not found\n', 404) : textResponse(text)
  },
  ends: { SIGTERM: 0, SIGINT: 0 },
})
