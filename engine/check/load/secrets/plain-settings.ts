/** Recognises the values that cannot be a secret, so that they are shown even where nothing is known about their use. */
import { isConstant } from './copies.ts'
import { isCredentialKey } from './credentials.ts'

/** `3`, `0.5`, `500m`, `1Gi`, `30s`, `200ms`, `50/s` */
const COUNT_OR_QUANTITY = /^(?:-?\d{1,3}(?:\.\d)?|\d{1,4}(?:[mshkMG%]|[KMGT]i|ms|\/[smh]))$/

/** `ip`, `loadBalancerIP`, `externalIps`, `podCIDR`, `loadBalancerSourceRanges` */
const ADDRESS_KEY = /(?:(?:^|[_-])(?:ip|cidr)|I[Pp]|CIDR|Cidr|Range)s?$/

/** An IPv4 or IPv6 address, with an optional prefix length: `10.0.0.1`, `10.0.0.0/8`, `fd00::1`. */
const ADDRESS_OR_RANGE = /^(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]{0,4}(?::[\da-f]{0,4}){2,7})(?:\/\d{1,3})?$/i

export function isPlainSetting(key: string, text: string): boolean {
  if (isCredentialKey(key)) return false
  if (/(?:^p|P)ort$/.test(key) && /^\d{1,5}$/.test(text)) return true
  if (key === 'protocol' && /^(?:TCP|UDP|SCTP)$/.test(text)) return true
  if (/(?:^i|I)nterval$|(?:^t|T)imeout$/.test(key) && /^(?:\d{1,3}[hms]){2,3}$/.test(text)) return true
  if (ADDRESS_KEY.test(key) && ADDRESS_OR_RANGE.test(text)) return true
  return isConstant(text) || COUNT_OR_QUANTITY.test(text)
}
