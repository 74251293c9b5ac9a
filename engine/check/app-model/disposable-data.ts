/** Recognises a server whose data may be lost: a product that often serves as a cache, and one whose settings turn persistence off. */
import type { ConfigMap } from '../../api/types.generated.ts'
import type { RecognizedProduct } from '../../images/products/recognize.ts'
import type { Member } from '../checks/programs/calls/members.ts'
import type { ManifestIndex } from '../model/objects/inventory.ts'

/** These products often hold only what can be rebuilt or may be lost. */
export const isOftenDisposable = (product: RecognizedProduct | undefined): boolean =>
  /^(?:redis|grafana|prometheus|alertmanager|loki)$/.test(product?.profile.words[0] ?? '')

/** Reads the lines of a configuration file and the options of a command line. The last value of a setting counts. */
export function turnsRedisPersistenceOff(settings: string): boolean {
  const found = [...settings.matchAll(/(?:^[ \t]*|--)(save|appendonly)[ \t]+(?=(\S+))/gim)]
  const lastValueOf = (name: string): string | undefined =>
    found.findLast(([, key]) => key!.toLowerCase() === name)?.[2]?.replace(/["'\\]/g, '')
  return lastValueOf('save') === '' && lastValueOf('appendonly')?.toLowerCase() !== 'yes'
}

/** The mounted files, the variables and the command line, in the order in which they override each other. */
function settingsTextOf({ owner, spec }: Member, index: ManifestIndex): string {
  const { command = [], args = [], env = [], volumeMounts = [] } = spec
  const files = (owner.spec.volumes ?? [])
    .filter(({ name }) => volumeMounts.some((mount) => mount.name === name))
    .map(({ configMap }) => index.find<ConfigMap>('ConfigMap', owner.namespace, configMap?.name ?? ''))
    .flatMap((found) => Object.values(found?.object.data ?? {}))
  const commandLine = [...command, ...args].map((word) => word || '""').join(' ')
  return [...files, ...env.map(({ value = '' }) => value), commandLine].join('\n')
}

/** No volume could keep the data of such a server. */
export const keepsNothingOnDisk = (
  member: Member,
  product: RecognizedProduct | undefined,
  index: ManifestIndex,
): boolean => product?.profile.words[0] === 'redis' && turnsRedisPersistenceOff(settingsTextOf(member, index))
