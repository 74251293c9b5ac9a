import { describe, expect, it } from 'vitest'
import { iptablesSave } from '../network/iptables-save.ts'
import { CLIENT, smallCluster, smallService, smallSlice } from '../network/small-cluster.ts'
import { connect } from '../network/trace.ts'
import { boundAddresses, ipSets, virtualServers } from './ipvs.ts'
import { ipvsIptables, ipvsTables } from './ipvs-rules.ts'

const node = { name: 'node-1', address: '172.18.0.3' }
const web = smallService('web', {
  type: 'LoadBalancer',
  clusterIP: '10.96.0.7',
  externalTrafficPolicy: 'Local',
  healthCheckNodePort: 32000,
  loadBalancerSourceRanges: ['172.18.0.0/16'],
  sessionAffinity: 'ClientIP',
  ports: [{ port: 80, nodePort: 30080 }],
})
const withIngress = { ...web, status: { loadBalancer: { ingress: [{ ip: '172.18.0.200' }] } } }
const view = { services: [withIngress], endpointSlices: [smallSlice('web', 80, ['10.244.0.3', '10.244.1.2'])] }
const nodeAddresses = [node.address]

describe('kube-proxy in IPVS mode', () => {
  it('creates a virtual server per address, and uses local endpoints for external traffic with policy Local', () => {
    const servers = virtualServers(view, node, nodeAddresses).map(({ address, port, persistent, endpoints }) => [
      `${address}:${port}`,
      persistent,
      endpoints.map((one) => one.address),
    ])
    expect(servers).toEqual([
      ['10.96.0.7:80', 10800, ['10.244.0.3', '10.244.1.2']],
      ['172.18.0.3:30080', 10800, ['10.244.0.3']],
      ['172.18.0.200:80', 10800, ['10.244.0.3']],
    ])
    expect(boundAddresses(view, nodeAddresses)).toEqual(['10.96.0.7', '172.18.0.200'])
  })

  it('puts addresses and ports into ipsets, with one rule per set', () => {
    const filled = ipSets(view, node, nodeAddresses).filter(({ entries }) => entries.length > 0)
    expect(Object.fromEntries(filled.map(({ name, entries }) => [name, entries.join(' ')]))).toEqual({
      'KUBE-LOOP-BACK': '10.244.0.3,tcp:80,10.244.0.3',
      'KUBE-CLUSTER-IP': '10.96.0.7,tcp:80',
      'KUBE-LOAD-BALANCER': '172.18.0.200,tcp:80',
      'KUBE-LOAD-BALANCER-FW': '172.18.0.200,tcp:80',
      'KUBE-LOAD-BALANCER-LOCAL': '172.18.0.200,tcp:80',
      'KUBE-LOAD-BALANCER-SOURCE-IP': '172.18.0.200,tcp:80,172.18.0.200',
      'KUBE-LOAD-BALANCER-SOURCE-CIDR': '172.18.0.200,tcp:80,172.18.0.0/16',
      'KUBE-NODE-PORT-TCP': '30080',
      'KUBE-NODE-PORT-LOCAL-TCP': '30080',
      'KUBE-HEALTH-CHECK-NODE-PORT': '32000',
      'KUBE-IPVS-IPS': '10.96.0.7 172.18.0.200',
    })
    const rules = iptablesSave(ipvsIptables(view, node), 'nat')
    expect(rules).toContain('-A KUBE-SERVICES -m set --match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT\n')
    expect(rules).not.toContain('10.96.0.7')
  })

  it('refuses ports of a Service that it does not have', () => {
    const machines = smallCluster(view.services, view.endpointSlices, { proxyTables: () => ipvsTables(view, node) })
    expect(connect(machines, CLIENT, '10.96.0.7', 80).verdict.outcome).toBe('answered')
    expect(connect(machines, CLIENT, '10.96.0.7', 81).verdict.outcome).toBe('rejected')
  })
})
