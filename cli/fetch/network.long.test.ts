/** The guard, mirrors, proxies and the HTTP client. Only the servers that a test starts on loopback are connected to. */
import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { sourceText } from '../../engine/check/model/files/remote-source.ts'
import { ARCHIVE_END, fileMember } from '../../engine/std/ustar.ts'
import { sha256 } from './cache.ts'
import { basicAuth, proxyFor } from './connect.ts'
import { download } from './download.ts'
import { checkedAddresses, isAllowed, isPublicAddress, parseAllowedHost, requireProtocol } from './guard.ts'
import { get } from './http.ts'
import { mirrored, parseMirrors } from './mirrors.ts'
import { serve, testSession } from './test-servers.ts'

describe('the guard, which sends nothing', () => {
  const guard = (addresses, allow = []) => ({ allowed: allow.map(parseAllowedHost), resolve: async () => addresses })

  test.each(
    `0.0.0.0 10.1.2.3 100.64.0.1 127.0.0.2 169.254.1.1 172.16.0.1 192.168.0.1 192.0.0.1 198.18.0.1 224.0.0.1 255.255.255.255
     :: ::1 fe80::1 fd00::1 fec0::1 ff02::1 ::ffff:10.0.0.1 ::ffff:7f00:1 ::7f00:1 64:ff9b::a00:1 2002:a00:1:: 2001::1`.split(
      /\s+/,
    ),
  )('%s is refused, also beside a public address', async (address) => {
    const checked = checkedAddresses(guard(['93.184.216.34', address]), new URL('https://charts.example.com'))
    await expect(checked).rejects.toThrow('--allow-host charts.example.com')
  })

  test.each(['93.184.216.34', '2606:4700::1', '::ffff:93.184.216.34', '64:ff9b::5db8:d822'])(
    '%s is public',
    (address) => {
      expect(isPublicAddress(address)).toBe(true)
    },
  )

  test.each(['2130706433', '0x7f.1', '[::ffff:127.0.0.1]'])('the host %s is an address', async (host) => {
    await expect(checkedAddresses(guard(['93.184.216.34']), new URL(`https://${host}`))).rejects.toThrow(
      'not a public address',
    )
  })

  test('behind a proxy, a name need not resolve unless it is local', async () => {
    expect(await checkedAddresses(guard([]), new URL('https://charts.example.com'), true)).toEqual([])
    for (const host of ['intranet', 'db.internal', 'web.default.svc.'])
      await expect(checkedAddresses(guard([]), new URL(`https://${host}`), true)).rejects.toThrow('not a public name')
    await expect(checkedAddresses(guard(['10.0.0.1']), new URL('https://a.example'), true)).rejects.toThrow(
      'public address',
    )
  })

  test('--allow-host names hosts and ports, and allows plain HTTP', () => {
    const allowing = guard([], ['a.example:8443', '*.corp.example', '::1'])
    const hosts = ['a.example:8443', 'x.corp.example', '[::1]:5000', 'a.example', 'xcorp.example']
    expect(hosts.map((host) => isAllowed(allowing, new URL(`https://${host}`)))).toEqual([
      true,
      true,
      true,
      false,
      false,
    ])
    expect(() => requireProtocol(allowing, new URL('http://b.example'), ['https:'], ['http:'])).toThrow('not encrypted')
    expect(() => requireProtocol(allowing, new URL('ftp://x.corp.example'), ['https:'], ['http:'])).toThrow(
      'not supported',
    )
  })
})

test.each([
  ['ghcr.io=proxy.example/ghcr', 'oci://ghcr.io/acme/web', 'oci://proxy.example/ghcr/acme/web'],
  ['https://a.example/x/=http://m.example', 'https://jo:secret@a.example/x/y?z', 'http://m.example/y?z'],
  ['a.example/x=m.example', 'https://a.example/xy', 'https://a.example/xy'],
  ['a.example=m.example', 'https://a.example.git/x', 'https://a.example.git/x'],
  ['a.example/x=m.example/y', 'https://a.example/x/../z', 'https://a.example/z'],
  ['oci://a.example=oci://m.example', 'https://a.example/x', 'https://a.example/x'],
  ['git@a.example:x/y.git=https://m.example/y.git', 'ssh://git@a.example/x/y.git', 'https://m.example/y.git'],
  ['a.example=m.example a.example/x=n.example', 'https://a.example/x/y', 'https://n.example/y'],
  ['a.example=jo:secret@m.example', 'https://a.example/x', 'https://jo:secret@m.example/x'],
  ['a.example=jo:secret@m.example', 'http://a.example/x', 'http://m.example/x'],
  ['a.example=http://jo:secret@m.example', 'https://a.example/x', 'http://jo:secret@m.example/x'],
])('--mirror %s turns %s into %s', (mirrors, from, to) => {
  expect(mirrored(parseMirrors(mirrors.split(' ')), new URL(from)).href).toBe(to)
})

test.each([
  ['', true],
  ['*', false],
  ['example.com', false],
  ['.example.com', false],
  ['ample.com', true],
  ['x, charts.example.com:443', false],
  ['charts.example.com:80', true],
  ['10.0.0.0/8', true],
])('with NO_PROXY=%s, the use of the proxy is %s', (NO_PROXY, isUsed) => {
  expect(proxyFor({ https_proxy: 'proxy:3128', NO_PROXY }, new URL('https://charts.example.com')) !== undefined).toBe(
    isUsed,
  )
})

test('the name of a source has no credentials', () => {
  expect(sourceText({ type: 'url', url: 'https://jo:secret@a.example/x.yaml?token=secret' })).toBe(
    'https://a.example/x.yaml',
  )
  expect(sourceText({ type: 'chart', repository: 'oci://jo:secret@a.example/x', name: 'y' })).toBe(
    'oci://a.example/x/y',
  )
  expect(sourceText({ type: 'git', url: 'ssh://git@a.example/x' })).toBe('ssh://git@a.example/x')
})

describe('HTTP', () => {
  const text = async (session, url) => String([...(await download(session, { type: 'url', url })).contents.values()][0])

  test('a redirect is checked, and gets no credentials', async () => {
    const target = await serve((_, response) => response.end('there'))
    const first = await serve((_, response) => response.writeHead(302, { location: `${target.url}/b` }).end())
    const url = `http://jo:secret@${first.host}/a`
    await expect(text(testSession({ allow: [first.host] }), url)).rejects.toThrow(`--allow-host ${target.host}`)
    expect(target.requests).toEqual([])
    expect(await text(testSession({ allow: ['127.0.0.1'] }), url)).toBe('there')
    expect([first, target].map(({ requests }) => requests[0]!.headers.authorization)).toEqual([
      basicAuth('jo', 'secret'),
      undefined,
    ])
  })

  test.each([
    [401, 'unavailable', 1],
    [403, 'unavailable', 1],
    [404, 'not-found', 1],
    [503, 'unavailable', 3],
    [302, 'unavailable', 11],
  ])('%i is %s after %i requests', async (status, state, count) => {
    const { url, host, requests } = await serve((_, response) => response.writeHead(status, { location: '/' }).end())
    await expect(text(testSession({ allow: [host] }), url)).rejects.toMatchObject({ state })
    expect(requests).toHaveLength(count)
  })

  test('a download that breaks off is repeated', async () => {
    const { url, host, requests } = await serve((_, response) => {
      response.writeHead(200, { 'content-length': 5 })
      if (requests.length > 1) response.end('whole')
      else response.write('wh', () => response.destroy())
    })
    expect(await text(testSession({ allow: [host] }), url)).toBe('whole')
  })

  test('time and size are limited, also after decompression', async () => {
    const { url, host } = await serve((request, response) => {
      if (request.url === '/packed')
        response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync(Buffer.alloc(5000)))
      else response.write('x'.repeat(2000))
    })
    await expect(text(testSession({ allow: [host], timeoutMillis: 100 }), url)).rejects.toThrow('timed out')
    for (const path of ['/', '/packed'])
      await expect(get(testSession({ allow: [host] }), new URL(path, url), { maxBytes: 1000 })).rejects.toThrow(
        'larger than',
      )
  })

  test('a proxy forwards plain HTTP, and opens a tunnel for HTTPS', async () => {
    const proxy = await serve((_, response) => response.end('there'))
    const tunnels = []
    proxy.server.on('connect', (request, socket) => {
      tunnels.push(request)
      socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')
    })
    const address = `http://jo:secret@${proxy.host}`
    const session = testSession({ allow: ['files.invalid'], env: { HTTP_PROXY: address, HTTPS_PROXY: address } })
    expect(await text(session, 'http://files.invalid/a')).toBe('there')
    await expect(text(session, 'https://files.invalid/a')).rejects.toThrow(`the proxy ${proxy.host} answered 407`)
    expect([...proxy.requests, ...tunnels].map(({ url, headers }) => [url, headers['proxy-authorization']])).toEqual([
      ['http://files.invalid/a', basicAuth('jo', 'secret')],
      ['files.invalid:443', basicAuth('jo', 'secret')],
    ])
  })

  test('a registry pages its tags, and its blob storage gets no token', async () => {
    let blob = gzipSync(Buffer.from(fileMember('app/a.yaml', 0o644, 'a: 1') + ARCHIVE_END, 'latin1'))
    const digest = `sha256:${sha256(blob)}`
    const storage = await serve((_, response) => response.end(blob))
    const registry = await serve(({ url, headers }, response) => {
      if (url!.startsWith('/token')) response.end('{"access_token":"t"}')
      else if (headers.authorization !== 'Bearer t')
        response.writeHead(401, { 'www-authenticate': `Bearer realm="${registry.url}/token"` }).end()
      else if (url!.includes('last=')) response.end('{"tags":["1.1.0"]}')
      else if (url!.includes('/tags/'))
        response.writeHead(200, { link: '</v2/app/tags/list?last=1.0.0>; rel="next"' }).end('{"tags":["1.0.0"]}')
      else if (url!.endsWith('/manifests/1.1.0')) response.end(JSON.stringify({ layers: [{ digest }] }))
      else response.writeHead(307, { location: storage.url }).end()
    })
    const session = testSession({ allow: [storage.host], mirror: [`ghcr.io=${registry.url}`] })
    const fetch = () => download(session, { type: 'oci', url: 'oci://ghcr.io/app', semver: '*' })
    expect([...(await fetch()).contents.keys()]).toEqual(['app/a.yaml'])
    expect(storage.requests[0]!.headers.authorization).toBeUndefined()
    blob = gzipSync('other')
    await expect(fetch()).rejects.toThrow('does not have the digest')
  })
})

test('Retry-After is obeyed, unless it is above the limit', async () => {
  const waits = ['1', '3600']
  const { url, host } = await serve((_request, response) =>
    response.writeHead(429, { 'retry-after': waits.shift() }).end(),
  )
  const response = get(testSession({ allow: [host] }), new URL(url), { maxBytes: 100 })
  await expect(response).rejects.toThrow('answered 429, and asks to wait 3600 seconds')
})
