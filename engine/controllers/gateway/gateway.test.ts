import { describe, expect, it } from 'vitest'
import type { HttpRequest } from '../../std/http.ts'
import { applyRequestFilters, buildRedirect } from './filters.ts'
import { hostnameSpecificity, intersectHostnames, matchesHostname } from './hostnames.ts'
import type { PathChange, RouteMatch } from './objects.ts'

const request = (path: string): HttpRequest => ({
  method: 'GET',
  path,
  headers: [['Host', 'shop.example:8080']],
  body: '',
  remote: '172.18.0.1:50000',
  local: '172.18.0.3:8080',
})

const prefixMatch = (value: string): RouteMatch => ({ path: { type: 'PathPrefix', value } })

const prefix = (replacePrefixMatch: string): PathChange => ({ type: 'ReplacePrefixMatch', replacePrefixMatch })

describe('ReplacePrefixMatch', () => {
  it.each([
    ['/foo', '/xyz', '/foo/bar', '/xyz/bar'],
    ['/foo', '/xyz/', '/foo/bar', '/xyz/bar'],
    ['/foo/', '/xyz', '/foo/bar', '/xyz/bar'],
    ['/foo', '/xyz', '/foo', '/xyz'],
    ['/foo', '/xyz', '/foo/', '/xyz/'],
    ['/foo', '/', '/foo', '/'],
    ['/foo', '', '/foo', '/'],
    ['/foo', '/', '/foo/bar?a=/foo', '/bar?a=/foo'],
    ['/', '/v1', '/bar', '/v1/bar'],
  ])('replacing %s with "%s" rewrites %s to %s', (matched, replaced, path, expected) => {
    const filter = { type: 'URLRewrite', urlRewrite: { path: prefix(replaced) } }
    expect(applyRequestFilters(request(path), prefixMatch(matched), [filter]).path).toBe(expected)
  })
})

describe('a redirect', () => {
  const listener = { name: 'http', port: 8080, protocol: 'HTTP' }

  it.each([
    [{}, 'http://shop.example:8080/a'],
    [{ port: 80 }, 'http://shop.example/a'],
    [{ scheme: 'https' }, 'https://shop.example/a'],
    [{ scheme: 'https', port: 8443 }, 'https://shop.example:8443/a'],
    [
      { hostname: 'new.example', path: { type: 'ReplaceFullPath', replaceFullPath: '/b' } as const },
      'http://new.example:8080/b',
    ],
  ])('%j leads to %s', (to, expected) => {
    const { code, headers } = buildRedirect(request('/a'), prefixMatch('/'), listener, to)
    expect([code, headers]).toEqual([302, [['Location', expected]]])
  })
})

describe('a wildcard hostname', () => {
  it('matches one or more labels', () => {
    const hosts = ['shop.example', 'eu.shop.example', 'a.eu.shop.example', 'eshop.example']
    expect(hosts.filter((host) => matchesHostname('*.shop.example', host))).toEqual([
      'eu.shop.example',
      'a.eu.shop.example',
    ])
  })

  it('intersects to the more specific hostname', () => {
    expect(intersectHostnames('*.example', 'shop.example')).toBe('shop.example')
    expect(intersectHostnames('*.eu.example', '*.example')).toBe('*.eu.example')
    expect(intersectHostnames('', 'shop.example')).toBe('shop.example')
    expect(intersectHostnames('shop.example', 'else.example')).toBeUndefined()
  })

  it('ranks below an exact hostname and above an empty one', () => {
    const names = ['', '*.example', 'a.b', '*.long.shop.example']
    expect(names.toSorted((a, b) => hostnameSpecificity(b) - hostnameSpecificity(a))).toEqual([
      'a.b',
      '*.long.shop.example',
      '*.example',
      '',
    ])
  })
})

it('adding a request header appends to the one of that name, and leaves the others', () => {
  const headers = [
    ['X-A', '1'],
    ['X-B', '2'],
  ] as const
  const filter = { type: 'RequestHeaderModifier', requestHeaderModifier: { add: [{ name: 'X-A', value: '3' }] } }
  expect(applyRequestFilters({ ...request('/'), headers }, prefixMatch('/'), [filter]).headers).toEqual([
    ['X-A', '1,3'],
    ['X-B', '2'],
  ])
})
