/**
 * The node's resolver configuration, which the kubelet copies into each new Pod sandbox. The kubelet's `resolvConf`
 * setting names the file.
 *
 * Upstream: pkg/kubelet/network/dns/dns.go
 */
import { parseResolvConf } from '../../images/dns/resolver.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import { parseYaml } from '../../std/yaml.ts'
import { NODE_RESOLV_CONF } from '../kubelet/network/pod-dns.ts'
import type { Resolver } from '../kubelet/network/resolver.ts'
import type { Machine } from '../machine-state.ts'
import { fileOn, KUBELET_CONFIG } from './files.ts'

/** Undefined if the setting has its default value. */
export function configuredResolvConf(machine: Machine): string | undefined {
  const parsed = parseYaml(fileOn(machine, KUBELET_CONFIG)?.text ?? '')
  const path = parsed.ok ? jsonAtPath(parsed.value, 'resolvConf') : undefined
  return typeof path === 'string' && path !== NODE_RESOLV_CONF ? path : undefined
}

/** Undefined if the file is as it was installed; a string is the kubelet's error. */
export function nodeResolver(machine: Machine): Resolver | string | undefined {
  const { identity, kubelet } = machine
  const path = kubelet.resolvConf ?? NODE_RESOLV_CONF
  if (path === '') return { search: [], nameservers: ['127.0.0.1'], options: [] }
  const found = fileOn(machine, path)
  const file = found?.kind === 'link' ? fileOn(machine, found.text.replace(/^(\.\.\/)+/, '/')) : found
  if (file?.kind !== 'file') return `open ${path}: no such file or directory`
  if (file.text === `search ${identity.searchDomain}\nnameserver ${identity.nameserver}\n`) return undefined
  const { search, nameservers } = parseResolvConf(file.text)
  const options = [...file.text.matchAll(/^options\s+(.*)/gm)].flatMap(([, list]) => list!.trim().split(/\s+/))
  return { search: search.filter((domain) => domain !== '.'), nameservers, options }
}
