/** Shared code for DNS clients in a container: access to /etc/resolv.conf and reverse lookup names. */
import { parseResolvConf, type ResolverConfig } from './dns/resolver.ts'
import { type FileTree, isFileError } from './file-tree.ts'
import type { ProgramHost } from './program.ts'

export type DnsClient = Pick<ProgramHost, 'queryDns'> & { readonly files: () => Pick<FileTree, 'read'> }

/** Returns the content of a file, or an empty string if it cannot be read. */
export function fileText({ files }: Pick<DnsClient, 'files'>, path: string): string {
  const text = files().read(path)
  return isFileError(text) ? '' : text
}

export const resolverConfig = (host: Pick<DnsClient, 'files'>): ResolverConfig =>
  parseResolvConf(fileText(host, '/etc/resolv.conf'))

/** The name to query for the PTR record of an IPv4 address. */
export const reverseName = (address: string): string => `${address.split('.').reverse().join('.')}.in-addr.arpa.`
