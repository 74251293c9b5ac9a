/** For tests and benchmarks: the request handler of an image registry in memory. It has no layers, and lists two tags on a page. */
import type { RequestListener, ServerResponse } from 'node:http'
import { sha256 } from '../cache.ts'

export interface Descriptor {
  readonly digest: string
  readonly platform?: object
}

export interface TestRegistry {
  /** By digest. */
  readonly documents: Map<string, string>
  readonly add: (document: object) => Descriptor
  readonly addImage: (config: object, platform?: string) => Descriptor
  readonly tag: (repository: string, tag: string, target: Descriptor) => void
  readonly listener: RequestListener
}

function sendTags(response: ServerResponse, url: URL, tags: readonly string[]): void {
  const rest = tags.slice(tags.indexOf(url.searchParams.get('last') ?? '') + 1)
  if (rest.length > 2) response.setHeader('link', `<${url.pathname}?last=${rest[1]}>; rel="next"`)
  response.end(JSON.stringify({ tags: rest.slice(0, 2) }))
}

export function testRegistry(): TestRegistry {
  const documents = new Map<string, string>()
  const repositories = new Map<string, Map<string, string>>()
  const add = (document: object): Descriptor => {
    const text = JSON.stringify(document)
    const digest = `sha256:${sha256(text)}`
    documents.set(digest, text)
    return { digest }
  }
  return {
    documents,
    add,
    addImage(config, platform = 'linux/amd64') {
      const [os, architecture, variant] = platform.split('/')
      const blob = {
        mediaType: 'application/vnd.oci.image.config.v1+json',
        ...add({ os, architecture, variant, config }),
      }
      return { ...add({ schemaVersion: 2, config: blob, layers: [] }), platform: { os, architecture, variant } }
    },
    tag(repository, tag, { digest }) {
      repositories.set(repository, new Map(repositories.get(repository)).set(tag, digest))
    },
    listener(request, response) {
      const url = new URL(request.url!, 'http://localhost')
      const [, name = '', endpoint, reference = ''] = /^\/v2\/(.+)\/(\w+)\/([^/]+)$/.exec(url.pathname) ?? []
      const tags = repositories.get(name)
      const digest = tags?.get(reference) ?? reference
      if (tags && endpoint === 'tags') sendTags(response, url, [...tags.keys()])
      else if (tags && documents.has(digest))
        response.setHeader('docker-content-digest', digest).end(documents.get(digest))
      else if (endpoint === 'tags') response.writeHead(404).end('{"errors":[{"code":"NAME_UNKNOWN"}]}')
      else response.writeHead(404).end()
    },
  }
}

/** Like public registries, it gives everyone a token, and refuses requests without one. */
export const withTokens =
  (listener: RequestListener): RequestListener =>
  (request, response) => {
    if (request.url!.startsWith('/token')) response.end('{"token":"granted"}')
    else if (request.headers.authorization === 'Bearer granted') listener(request, response)
    else response.writeHead(401, { 'www-authenticate': `Bearer realm="http://${request.headers.host}/token"` }).end()
  }
