/**
 * What access modes allow, and their abbreviations in tables.
 *
 * Upstream: pkg/apis/core/helper/helpers.go (GetAccessModesAsString)
 */
const SHORT: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
}

export const accessModesText = (modes: readonly string[] = []): string =>
  Object.entries(SHORT)
    .filter(([mode]) => modes.includes(mode))
    .map(([, short]) => short)
    .join(',')

/** Whether only one node at a time can use the volume. */
export const isForOneNode = (modes: readonly string[] = []): boolean =>
  modes.every((mode) => mode.startsWith('ReadWriteOnce'))
