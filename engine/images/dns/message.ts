/**
 * DNS queries and responses as plain data.
 *
 * Upstream: RFC 1035
 * Left out: EDNS and truncation.
 */
export type RecordType = 'A' | 'AAAA' | 'CNAME' | 'NS' | 'PTR' | 'SOA' | 'SRV' | 'TXT' | 'MX'

export type Rcode = 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED'

/** The question of a DNS request. */
export interface Query {
  /** The trailing dot is optional. Matching ignores case, and the response preserves it. */
  readonly name: string
  readonly type: RecordType
}

export interface ResourceRecord {
  /** Fully qualified, with the trailing dot. */
  readonly name: string
  readonly ttl: number
  readonly type: RecordType
  /** As dig prints it: an address, a name, `0 100 80 web.default.svc.cluster.local.`. */
  readonly data: string
}

export type Flag = 'qr' | 'aa' | 'tc' | 'rd' | 'ra'

export interface DnsResponse {
  readonly rcode: Rcode
  readonly flags: readonly Flag[]
  readonly answer: readonly ResourceRecord[]
  readonly authority: readonly ResourceRecord[]
  readonly additional: readonly ResourceRecord[]
}

/** The fully qualified form of a DNS name, which ends with a dot. */
export const absolute = (name: string): string => (name.endsWith('.') ? name : `${name}.`)

/** Normalizes a name for comparison: lower case, without the trailing dot. */
export const canonical = (name: string): string => (name.endsWith('.') ? name.slice(0, -1) : name).toLowerCase()

/** Whether a name is the zone or below it. Every name is below the root. */
export function isWithin(name: string, zone: string): boolean {
  const inner = canonical(name)
  const outer = canonical(zone)
  return outer === '' || inner === outer || inner.endsWith(`.${outer}`)
}

export const dnsResponse = (
  answer: readonly ResourceRecord[],
  additional: readonly ResourceRecord[] = [],
  rcode: Rcode = 'NOERROR',
  authority: readonly ResourceRecord[] = [],
): DnsResponse => ({ rcode, flags: ['qr', 'aa', 'rd'], answer, authority, additional })

/**
 * One record as a line: `web.default.svc.cluster.local. 30 A 10.96.0.7`.
 * @internal `node tests/replay/main.ts` compares it with a recording.
 */
export const formatRecord = ({ name, ttl, type, data }: ResourceRecord): string => `${name} ${ttl} ${type} ${data}`
