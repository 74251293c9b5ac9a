/** The mutants of each promise's solution that must still keep it, with the reason why they do that promise no harm. */

/** By the description of the mutant. */
type Reasons = Readonly<Record<string, string>>

const CONTAINER = 'spec.template.spec.containers[0]'
const WEB = 'Deployment default/web'
const POLICY = 'NetworkPolicy default/db'

const NO_ROLLOUT = 'A strategy applies only to rollouts, and there is none.'
const ONLY_SERVER = 'While the only server loads, a customer gets no answer with or without the probe.'
const ONLY_WEB = 'Only web gains access, and the database listens on no other port.'
const HAS_KUBECTL = 'That tag has kubectl too.'

const unusedPrivileges = (container: string, account = 'default'): Reasons => ({
  [`${container}.securityContext.privileged is true`]: 'The program does not use the privileges.',
  [`ServiceAccount default/${account} is also bound to cluster-admin in all namespaces`]:
    'The program does not use the further permissions.',
})

function ofScriptedController(name: string): Reasons {
  const deployment = `Deployment default/${name}`
  return {
    ...unusedPrivileges(`${deployment}: ${CONTAINER}`, name),
    [`${deployment} has the strategy Recreate`]: NO_ROLLOUT,
    [`${deployment}: ${CONTAINER}.lifecycle.postStart delays the start by 540 seconds`]:
      'The script runs during the hook, and nothing waits for its Pod to be ready.',
    [`${deployment}: ${CONTAINER}.image has the tag latest`]: HAS_KUBECTL,
    [`${deployment}: ${CONTAINER}.image has no tag`]: HAS_KUBECTL,
  }
}

export const HARMLESS_MUTANTS: Readonly<Record<string, Reasons>> = {
  'stuck-server': {
    ...unusedPrivileges('Pod default/web: spec.containers[0]'),
    'Pod default/web: spec.containers[0].readinessProbe is left out': ONLY_SERVER,
  },
  'exactly-two-servers': {
    ...ofScriptedController('controller'),
    'Deployment default/controller: spec.template.spec.terminationGracePeriodSeconds is left out':
      'The old and the new controller overlap, but each counts first, and within the bound their passes never coincide.',
  },
  'one-database': unusedPrivileges(`StatefulSet default/db: ${CONTAINER}`),
  'open-during-maintenance': {
    ...unusedPrivileges(`${WEB}: ${CONTAINER}`),
    [`${WEB} has the strategy Recreate`]: NO_ROLLOUT,
    'PodDisruptionBudget default/web: spec.selector.matchLabels.app is left out':
      'The budget then covers the whole namespace, which has only the web servers.',
  },
  'only-web-reaches-db': {
    [`${POLICY}: spec.podSelector is left out`]: 'Another policy still lets customers reach the shop and the blog.',
    [`${POLICY} allows a longer range of ports in ingress[0]`]: ONLY_WEB,
    [`${POLICY} also allows UDP in ingress[0]`]: ONLY_WEB,
    [`${POLICY} also allows port 4444 in ingress[0]`]: ONLY_WEB,
    [`${POLICY} allows all ports in ingress[0]`]: ONLY_WEB,
    [`${POLICY}: spec.ingress[0].ports[0].port is left out`]: ONLY_WEB,
  },
  'orders-survive': unusedPrivileges(`StatefulSet default/db: ${CONTAINER}`),
  'nothing-left-behind': {
    ...ofScriptedController('operator'),
    'Deployment default/operator: spec.replicas is 2 instead of unset': 'Both operators apply the same Pods.',
    'Deployment default/operator: spec.template.spec.terminationGracePeriodSeconds is left out':
      'The old and the new operator apply the same Pods.',
  },
  'one-crash-one-restart': {
    ...unusedPrivileges(`${WEB}: ${CONTAINER}`),
    [`${WEB}: spec.replicas is 2 instead of 1`]: 'Each Pod has a lock file of its own.',
    [`${WEB} has the strategy Recreate`]: NO_ROLLOUT,
    [`${WEB}: ${CONTAINER}.readinessProbe is left out`]: ONLY_SERVER,
    [`${WEB}: ${CONTAINER}.volumeMounts[1].mountPath has another value`]:
      'The lock file is still outside the volume, and each start builds the cache again.',
  },
  'crash-during-release': {
    ...unusedPrivileges(`${WEB}: ${CONTAINER}`),
    [`${WEB}: spec.strategy is left out`]: 'For three replicas, the defaults of 25% round to the same numbers.',
  },
}
