/** The catalogue of lints, and how users turn them on and off by name or by group. */

import { didYouMean } from '../../../std/did-you-mean.ts'
import { getOwn } from '../../../std/own.ts'
import type { LintSelection } from '../../model/applications/config.ts'
import { ADDRESSES } from './addresses.ts'
import { AVAILABILITY } from './availability.ts'
import { BIND_ADDRESSES } from './bind-addresses.ts'
import { CLUSTER_SCOPED_GRANTS } from './cluster-scoped-grants.ts'
import { CONFIGURATION } from './configuration.ts'
import { CONFIGURED_PORTS } from './configured-ports.ts'
import { CONTAINER_LINTS } from './containers/containers.ts'
import { LINE_ENDINGS } from './containers/scripts.ts'
import { CONTROLLER_PERMISSIONS } from './controller-permissions.ts'
import { DATA_DIRECTORY_LINTS } from './data-directories.ts'
import { FILE_PERMISSIONS } from './file-permissions.ts'
import { HOOKS } from './hooks.ts'
import { IMAGES } from './images.ts'
import { INGRESS_NGINX } from './ingress-nginx/lints.ts'
import type { Lint, Lints } from './input/lint.ts'
import { LIFECYCLE } from './lifecycle.ts'
import { MEMORY_LIMITS } from './memory-limits.ts'
import { MOUNT_PATHS } from './mount-paths.ts'
import { NETWORK } from './network.ts'
import { PERMISSIONS } from './permissions.ts'
import { POLICY_PEERS } from './policy-peers.ts'
import { PULL_SECRETS } from './pull-secrets.ts'
import { CONFIGURATION_REFERENCES, REFERENCE_LINTS } from './references.ts'
import { RESOURCE_LINTS } from './resources.ts'
import { SECURITY } from './security.ts'
import { TLS_HOSTS } from './tls-hosts.ts'
import { TRAEFIK } from './traefik.ts'
import { RESOURCE_UNITS, SCHEDULES } from './units.ts'
import { VOLUMES } from './volumes.ts'

export const GROUPS: Readonly<Record<string, Lints>> = {
  availability: AVAILABILITY,
  configuration: {
    ...CONFIGURATION,
    ...CONFIGURATION_REFERENCES,
    ...VOLUMES,
    ...MOUNT_PATHS,
    ...DATA_DIRECTORY_LINTS,
    ...LINE_ENDINGS,
  },
  containers: CONTAINER_LINTS,
  images: { ...IMAGES, ...PULL_SECRETS },
  lifecycle: { ...LIFECYCLE, ...SCHEDULES, ...HOOKS },
  network: {
    ...NETWORK,
    ...REFERENCE_LINTS,
    ...ADDRESSES,
    ...BIND_ADDRESSES,
    ...CONFIGURED_PORTS,
    ...POLICY_PEERS,
    ...TLS_HOSTS,
    ...INGRESS_NGINX,
    ...TRAEFIK,
  },
  permissions: { ...PERMISSIONS, ...CONTROLLER_PERMISSIONS, ...CLUSTER_SCOPED_GRANTS },
  resources: { ...MEMORY_LIMITS, ...RESOURCE_UNITS, ...RESOURCE_LINTS },
  security: { ...SECURITY, ...FILE_PERMISSIONS },
}

export const FORMER_GROUP_NAMES: Readonly<Record<string, string>> = { lifecycle: 'life' }

export interface NamedLint {
  readonly name: string
  readonly group: string
  readonly lint: Lint
}

export const LINTS: readonly NamedLint[] = Object.entries(GROUPS).flatMap(([group, lints]) =>
  Object.entries(lints).map(([name, lint]) => ({ name, group, lint })),
)

/** The current name, then the former one if there is one. */
export const lintNames = ({ name, lint }: NamedLint): readonly string[] =>
  lint.formerName ? [name, lint.formerName] : [name]

const BY_NAME = new Map(LINTS.flatMap((named) => lintNames(named).map((name) => [name, named] as const)))

/** Accepts former names too. */
export const lintNamed = (name: string): NamedLint | undefined => BY_NAME.get(name)

const ALL = 'all'

const CURRENT_NAMES = [...LINTS.map(({ name }) => name), ...Object.keys(GROUPS), ALL]

/** Every name that a `LintSelection` may contain, including former ones. */
export const CHOICE_NAMES: readonly string[] = [
  ...new Set([...CURRENT_NAMES, ...BY_NAME.keys(), ...Object.values(FORMER_GROUP_NAMES)]),
]

/** Reads `on` and `off`, which YAML delivers as booleans or as strings. Anything else is undefined. */
export function parseSwitch(value: unknown): boolean | undefined {
  if (value === true || value === 'on' || value === 'true') return true
  return value === false || value === 'off' || value === 'false' ? false : undefined
}

export const suggestName = (name: string, names: readonly string[] = CURRENT_NAMES): string =>
  didYouMean(name, names) ?? 'Run `kubefold check --list-lints` for the names.'

/** The error message for an unknown name in a choice. */
export const choiceProblem = (name: string): string | undefined =>
  CHOICE_NAMES.includes(name) ? undefined : `there is no lint "${name}" and no group of that name. ${suggestName(name)}`

/** The first choice that covers the lint decides. Within a choice, the lint's name beats its group, which beats `all`. */
export function settingOf(named: NamedLint, choices: readonly LintSelection[]): boolean | undefined {
  const keys = [...lintNames(named), named.group, getOwn(FORMER_GROUP_NAMES, named.group) ?? named.group, ALL]
  const settings = choices.flatMap((choice) => keys.map((key) => getOwn(choice, key)))
  return settings.find((setting) => setting !== undefined)
}

export const isEnabled = (named: NamedLint, choices: readonly LintSelection[]): boolean =>
  settingOf(named, choices) ?? !named.lint.isOptional

/** Whether the lint is off, and a choice says so by its name. `all=off` and groups only select lints, and say nothing about one problem. */
export function isTurnedOffByName(name: string, choices: readonly LintSelection[]): boolean {
  const named = lintNamed(name)
  if (!named || isEnabled(named, choices)) return false
  return choices.some((choice) => lintNames(named).some((key) => getOwn(choice, key) === false))
}

/** What the lint finds, in one sentence. */
export const descriptionOf = ({ description }: Lint): string => description

/** Why it matters, and how to fix it. */
export const helpOf = ({ why, fix }: Lint): string => `${why} ${fix}`
