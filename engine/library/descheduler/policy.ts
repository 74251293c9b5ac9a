/** Reads a `DeschedulerPolicy`. A field that is not modelled is an error. */
import { parseYaml } from '../../std/yaml.ts'
import {
  ARRAY,
  BOOLEAN,
  type Fields,
  fail,
  integer,
  NAME,
  OBJECT,
  oneOf,
  optional,
  requireFields,
  requireKnown,
  STRINGS,
  type,
} from '../arguments.ts'

export const BALANCE_PLUGINS = ['RemoveDuplicates', 'RemovePodsViolatingTopologySpreadConstraint'] as const

export type BalancePlugin = (typeof BALANCE_PLUGINS)[number]

/** The arguments of all plugins. `ARGUMENTS` says which plugin takes which. */
export interface PluginArgs {
  readonly namespaces?: { readonly include?: readonly string[]; readonly exclude?: readonly string[] }
  readonly excludeOwnerKinds?: readonly string[]
  readonly constraints?: readonly string[]
  readonly topologyBalanceNodeFit?: boolean
  readonly nodeFit?: boolean
  readonly evictLocalStoragePods?: boolean
  readonly ignorePvcPods?: boolean
}

export interface Profile {
  readonly name: string
  readonly pluginConfig?: readonly { readonly name: string; readonly args?: PluginArgs }[]
  readonly plugins: { readonly balance: { readonly enabled: readonly BalancePlugin[] } }
}

export interface Policy {
  readonly profiles: readonly Profile[]
  readonly maxNoOfPodsToEvictPerNode?: number
  readonly maxNoOfPodsToEvictTotal?: number
}

const FLAG = optional(BOOLEAN)

const CONSTRAINTS = type(
  'a list of DoNotSchedule and ScheduleAnyway',
  (value) => Array.isArray(value) && value.every(oneOf('DoNotSchedule', 'ScheduleAnyway').accepts),
)

const ARGUMENTS: Readonly<Record<string, Fields>> = {
  DefaultEvictor: { nodeFit: FLAG, evictLocalStoragePods: FLAG, ignorePvcPods: FLAG },
  RemoveDuplicates: { namespaces: optional(OBJECT), excludeOwnerKinds: optional(STRINGS) },
  RemovePodsViolatingTopologySpreadConstraint: {
    namespaces: optional(OBJECT),
    constraints: optional(CONSTRAINTS),
    topologyBalanceNodeFit: FLAG,
  },
}

const POLICY: Fields = {
  apiVersion: oneOf('descheduler/v1alpha2'),
  kind: oneOf('DeschedulerPolicy'),
  profiles: ARRAY,
  maxNoOfPodsToEvictPerNode: optional(integer(0)),
  maxNoOfPodsToEvictTotal: optional(integer(0)),
}

const FIELD = 'modelled field'

function requireProfile(place: string, profile: Profile): void {
  requireFields(place, FIELD, profile, { name: NAME, pluginConfig: optional(ARRAY), plugins: OBJECT })
  requireFields(`${place}.plugins`, FIELD, profile.plugins, { balance: OBJECT })
  requireFields(`${place}.plugins.balance`, FIELD, profile.plugins.balance, { enabled: STRINGS })
  for (const name of profile.plugins.balance.enabled) requireKnown(place, 'modelled plugin', name, BALANCE_PLUGINS)
  for (const config of profile.pluginConfig ?? []) {
    requireFields(`${place}.pluginConfig`, FIELD, config, { name: NAME, args: optional(OBJECT) })
    requireKnown(place, 'modelled plugin', config.name, Object.keys(ARGUMENTS))
    const { name, args = {} } = config
    requireFields(`${place}: ${name}`, 'modelled argument', args, ARGUMENTS[name]!)
    const lists = { include: optional(STRINGS), exclude: optional(STRINGS) }
    requireFields(`${place}: ${name}: namespaces`, FIELD, args.namespaces ?? {}, lists)
  }
}

export function readPolicy(text: string | undefined): Policy {
  const parsed = parseYaml(text ?? fail('the ConfigMap has no key "policy.yaml".'))
  if (!parsed.ok) fail('policy.yaml is not valid YAML.')
  requireFields('policy.yaml', FIELD, parsed.value, POLICY)
  const policy = parsed.value as unknown as Policy
  for (const [index, profile] of policy.profiles.entries()) requireProfile(`policy.yaml: profiles[${index}]`, profile)
  return policy
}

export const argsOf = ({ pluginConfig }: Profile, plugin: string): PluginArgs =>
  pluginConfig?.find(({ name }) => name === plugin)?.args ?? {}
