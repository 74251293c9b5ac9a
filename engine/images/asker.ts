/** Whoever asks for names in a container: by the file that says which servers to ask, and where to look. */
import { parseResolvConf, type ResolverConfig } from './dns/resolver.ts'
import { type FileTree, isProblem } from './file-tree.ts'
import type { ProgramHost } from './program.ts'

export type Asker = Pick<ProgramHost, 'ask'> & { readonly files: () => Pick<FileTree, 'read'> }

/** What a file holds; nothing where there is none. */
export function fileText({ files }: Pick<Asker, 'files'>, path: string): string {
  const text = files().read(path)
  return isProblem(text) ? '' : text
}

export const resolverConfig = (host: Pick<Asker, 'files'>): ResolverConfig =>
  parseResolvConf(fileText(host, '/etc/resolv.conf'))

/** The name that an address is asked for by. */
export const reverseName = (address: string): string => `${address.split('.').reverse().join('.')}.in-addr.arpa.`
