/** Lints about permissions that a controller's own manifests show it to need, and that its roles do not grant. */

import { allContainers } from '../../../api/pod-template.ts'
import type { Container, CustomResourceDefinition, Pod } from '../../../api/types.generated.ts'
import { groupsOf } from '../../../apiserver/implicit-groups.ts'
import { bindsUser } from '../../../apiserver/rbac.ts'
import { kindAndName } from '../../findings/wording.ts'
import { bindingsOf, boundRules } from './bindings.ts'
import type { IndexedLintInput } from './input/indexed-input.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import { allowsSome, type Rules } from './role-rules.ts'

const accountNameOf = (pod: Pod): string => pod.spec.serviceAccountName ?? 'default'

/** The rules of a Pod's ServiceAccount in all namespaces. Undefined if no binding of the input names it, or if one of its roles is unknown. */
function knownRules(lintInput: IndexedLintInput, pod: Pod): Rules | undefined {
  const name = `system:serviceaccount:${pod.metadata.namespace}:${accountNameOf(pod)}`
  const user = { name, groups: groupsOf({ name, groups: [] }) }
  const bindings = bindingsOf(lintInput).filter((binding) => bindsUser(binding, user))
  const bound = bindings.map((binding) => boundRules(lintInput, binding))
  const isBoundByName = bindings.some((binding) => bindsUser(binding, { name, groups: [] }))
  const isKnown = !lintInput.hasUnreadInput && isBoundByName && !bound.includes(undefined)
  return isKnown ? bound.flatMap((rules) => rules ?? []) : undefined
}

const LEADER_ELECTION_FLAG = /^--?(?:enable-)?leader-elect(?:ion)?(?:=true)?$/

/** Older client libraries keep the lock in a ConfigMap or an Endpoints object. */
const LOCKS = [
  ['coordination.k8s.io', 'leases'],
  ['', 'configmaps'],
  ['', 'endpoints'],
] as const

/** A program with a kubeconfig of its own does not use the Pod's ServiceAccount. */
const hasKubeconfig = ({ command = [], args = [], env = [] }: Container): boolean =>
  [...command, ...args, ...env.map(({ name }) => name)].some((word) => /kubeconfig/i.test(word))

function deniedLeaderElection(container: Container, { lintInput, pod }: LintContext): LintResult {
  const { command = [], args = [] } = container
  const words = [...command, ...args]
  const flag = words.find((word, index) => LEADER_ELECTION_FLAG.test(word) && words[index + 1] !== 'false')
  const rules = flag && pod && !hasKubeconfig(container) && knownRules(lintInput, pod)
  if (!rules) return undefined
  const canLock = ([group, resource]: (typeof LOCKS)[number]): boolean =>
    ['get', 'update'].every((verb) => allowsSome(rules, verb, group, resource))
  if (LOCKS.some(canLock)) return undefined
  return {
    message: `container "${container.name}" has ${flag}, but ServiceAccount "${accountNameOf(pod)}" may not get and update Leases`,
    path: [args.includes(flag) ? 'args' : 'command'],
    value: flag,
  }
}

/** Labels of API groups that say nothing about the project. */
const COMMON_LABELS = new Set(['k8s', 'x-k8s', 'kubernetes', 'com', 'org', 'dev', 'net', 'apps', 'core', 'config'])

/** Whether an image has the name of the project that owns the API group, as `keda` in `keda.sh`. */
function isNamedAfter(pod: Pod, group: string): boolean {
  const labels = group.split('.').filter((label) => label.length > 2 && !COMMON_LABELS.has(label))
  const names = allContainers(pod).map(({ image = '' }) => image.split('/').at(-1)!.split(/[:@]/)[0]!)
  return labels.some((label) => names.some((name) => name.includes(label)))
}

const definitionsOfGroup = ({ appliedObjects }: IndexedLintInput, group: string): readonly CustomResourceDefinition[] =>
  appliedObjects
    .map(({ object }) => object as CustomResourceDefinition)
    .filter(({ kind, spec }) => kind === 'CustomResourceDefinition' && spec.group === group)

/** Reports an API group once, at its first CRD. One readable kind is enough, because an operator may have kinds that it does not use. */
function unreadableGroup(definition: CustomResourceDefinition, { lintInput }: LintContext): LintResult {
  const { group } = definition.spec
  const definitions = definitionsOfGroup(lintInput, group)
  if (definitions[0] !== definition) return undefined
  const accounts = lintInput.appliedObjects.flatMap(({ object, pod }) => {
    const rules = pod && knownRules(lintInput, pod)
    return pod ? [{ object, pod, rules }] : []
  })
  const canRead = (rules: Rules = []): boolean =>
    definitions.some(({ spec }) => ['get', 'list'].some((verb) => allowsSome(rules, verb, group, spec.names.plural)))
  const likelyOperators = accounts.filter(({ object, pod }) => object.kind !== 'Job' && isNamedAfter(pod, group))
  const [operator] = likelyOperators
  if (!operator || likelyOperators.some(({ rules }) => !rules) || accounts.some(({ rules }) => canRead(rules)))
    return undefined
  const owner = kindAndName(operator.object)
  const account = accountNameOf(operator.pod)
  return `${owner} runs as ServiceAccount "${account}", which may not read ${definition.metadata.name} or any other resource of its API group`
}

export const CONTROLLER_PERMISSIONS: Lints = {
  'leader-election-denied': {
    subject: 'Container',
    description:
      'A container enables leader election, but RBAC does not allow its ServiceAccount to use a Lease or any other lock object.',
    why: 'The controller never becomes the leader, so its Pod runs and does nothing.',
    fix: 'Allow get, create and update on leases in the API group coordination.k8s.io, or turn leader election off.',
    field: 'args',
    check: deniedLeaderElection,
  },
  'unreadable-custom-resources': {
    subject: 'CustomResourceDefinition',
    description:
      'An operator is installed with its CRDs and roles, but those roles do not allow it to read any of its custom resources.',
    why: 'The API server denies its list and watch requests, so it never reconciles them.',
    fix: "Allow get, list and watch on the custom resources in a role that is bound to the operator's ServiceAccount.",
    field: 'spec.group',
    check: unreadableGroup,
  },
}
