import { describe, expect, it } from 'vitest'
import { dnsResponse, formatRecord, type Query } from '../../images/dns/message.ts'
import { lookUp, nslookup, parseResolvConf } from '../../images/dns/resolver.ts'
import { smallService, smallSlice } from '../network/small-cluster.ts'
import { type DnsServer, resolve } from './coredns.ts'
import '../../parts/index.ts'
import { parseCorefile } from './corefile.ts'
import { configurationError, unmodelledSettings } from './corefile-check.ts'
import type { DnsView } from './dns-view.ts'

const COREFILE = `.:53 {
    errors
    kubernetes cluster.local in-addr.arpa ip6.arpa { # names of the cluster
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    forward . /etc/resolv.conf
    cache 30
}
`

const view: DnsView = {
  services: [
    smallService('web', { clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80 }] }),
    smallService('peers', { clusterIP: 'None', ports: [{ port: 80 }] }),
  ],
  endpointSlices: [smallSlice('peers', 80, ['10.244.0.3', '10.244.1.2'])],
  namespaces: ['default'],
}

const server: DnsServer = { view, corefile: COREFILE, upstream: () => dnsResponse([], [], 'NXDOMAIN') }
const ask = (query: Query) => resolve(server, query)
const texts = (name: string, type: Query['type'] = 'A') => ask({ name, type }).answer.map(formatRecord)

describe('CoreDNS', () => {
  it("answers a Service's name with its address, and a headless one's with its pods'", () => {
    expect(texts('web.default.svc.cluster.local')).toEqual(['web.default.svc.cluster.local. 30 A 10.96.0.7'])
    expect(texts('peers.default.svc.cluster.local')).toHaveLength(2)
  })

  it('distinguishes NXDOMAIN from an empty answer', () => {
    expect(ask({ name: 'nope.default.svc.cluster.local', type: 'A' }).rcode).toBe('NXDOMAIN')
    expect(ask({ name: 'web.default.svc.cluster.local', type: 'AAAA' })).toMatchObject({ rcode: 'NOERROR', answer: [] })
  })

  it('answers PTR queries for endpoints', () => {
    expect(texts('2.1.244.10.in-addr.arpa', 'PTR')).toEqual([
      '2.1.244.10.in-addr.arpa. 30 PTR 10-244-1-2.peers.default.svc.cluster.local.',
    ])
  })

  const withPlugins = (lines: string) => COREFILE.replace('errors', `errors\n${lines}`)
  const answersWith = (lines: string, name: string, type: Query['type'] = 'A') => {
    const { rcode, answer } = resolve({ ...server, corefile: withPlugins(lines) }, { name, type })
    return [rcode, ...answer.map(formatRecord)].join(' ')
  }

  it.each([
    ['hosts {\n192.0.2.1 a.test\n}', 'web.default.svc.cluster.local', 'SERVFAIL'],
    ['hosts {\n192.0.2.1 a.test\nttl 7\n}', 'a.test', 'NOERROR a.test. 7 A 192.0.2.1'],
    [
      'rewrite name suffix .corp .default.svc.cluster.local answer auto',
      'web.corp',
      'NOERROR web.corp. 30 A 10.96.0.7',
    ],
    [
      'rewrite name substring corp default.svc.cluster.local',
      'web.corp',
      'NOERROR web.default.svc.cluster.local. 30 A 10.96.0.7',
    ],
    [
      'rewrite stop {\nname regex (.*)\\.corp {1}.default.svc.cluster.local\nanswer name (.*)\\.default\\.svc {1}.corp\n}',
      'web.corp',
      'NOERROR web.corp. 30 A 10.96.0.7',
    ],
    [
      'template IN A apps.test {\nanswer "{{ .Name }} 20 IN A 192.0.2.9"\n}',
      'x.apps.test',
      'NOERROR x.apps.test. 20 A 192.0.2.9',
    ],
    ['template ANY A {\nrcode NXDOMAIN\n}', 'web.default.svc.cluster.local', 'NXDOMAIN'],
  ])('applies %j', (lines, name, expected) => {
    expect(answersWith(lines, name)).toBe(expected)
  })

  it.each([
    ['nope', "Corefile:3 - Error during parsing: Unknown directive 'nope'"],
    [
      'forward .',
      "plugin/forward: Corefile:3 - Error during parsing: Wrong argument count or unexpected line ending after '.'",
    ],
    ['forward corp dns.corp', 'plugin/forward: not an IP address or file: "dns.corp"'],
    ['forward corp 10.0.0.1 {\nfast\n}', "plugin/forward: Corefile:4 - Error during parsing: unknown property 'fast'"],
    ['hosts\nhosts', 'plugin/hosts: this plugin can only be used once per Server Block'],
    ['}\n. {', 'cannot serve dns://.:53 - it is already defined'],
  ])('rejects %j', (lines, error) => {
    expect(configurationError(parseCorefile(withPlugins(lines)))).toBe(error)
  })

  it('reports what it does not model', () => {
    expect(unmodelledSettings(parseCorefile(COREFILE))).toEqual([])
    expect(unmodelledSettings(parseCorefile(withPlugins('rewrite type ANY HINFO')))).toEqual([
      'Corefile:3: kubefold does not model this form of the plugin "rewrite", so it has no effect',
    ])
  })
})

describe('the resolver in a pod', () => {
  const config = parseResolvConf(
    'search default.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n',
  )

  it('finds a short name at once and a long one only after the whole search list', () => {
    expect(lookUp('web', config, ask)).toMatchObject({ addresses: ['10.96.0.7'], exchanges: { length: 2 } })
    expect(lookUp('web.default.svc.cluster.local', config, ask)).toMatchObject({ exchanges: { length: 8 } })
  })

  it('skips the search list for a fully qualified name', () => {
    expect(lookUp('example.com.', config, ask).exchanges.map(({ query }) => query.name)).toEqual([
      'example.com.',
      'example.com.',
    ])
  })

  it('as nslookup uses the search list for names without a dot only', () => {
    expect(nslookup('web', config, ask).exchanges).toHaveLength(6)
    expect(nslookup('web.default', config, ask).exchanges.map(({ response }) => response.rcode)).toEqual([
      'NXDOMAIN',
      'NXDOMAIN',
    ])
  })
})
