/** The causes of outages that are cured by another value of the policy in which they lie. */

export const POLICY_CURES = {
  'restart-needs-registry': {
    value: 'IfNotPresent',
    caveat: 'A node then keeps the image that it has, so use a tag that never moves, or a digest.',
  },
  'local-traffic-policy': {
    value: 'Cluster',
    caveat: 'Connections then cross nodes, and the Pods may no longer see the addresses of their clients.',
  },
}
