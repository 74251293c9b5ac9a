/** How the inspector, the tables and the "Why?" panel name objects and the questions about them. */

import type { StringKey } from '../strings.ts'

export const KINDS: Readonly<Record<string, string>> = {
  pods: 'Pod',
  nodes: 'Node',
  services: 'Service',
  persistentvolumeclaims: 'PersistentVolumeClaim',
  'ingresses.networking.k8s.io': 'Ingress',
  'httproutes.gateway.networking.k8s.io': 'HTTPRoute',
  'deployments.apps': 'Deployment',
  'replicasets.apps': 'ReplicaSet',
  'statefulsets.apps': 'StatefulSet',
  'daemonsets.apps': 'DaemonSet',
  'jobs.batch': 'Job',
  'cronjobs.batch': 'CronJob',
  'horizontalpodautoscalers.autoscaling': 'HorizontalPodAutoscaler',
  'networkpolicies.networking.k8s.io': 'NetworkPolicy',
}

export const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1)

export type PodEvent = 'restarted' | 'removed' | 'placed'

export const HISTORY_LABELS: Readonly<Record<PodEvent, StringKey>> = {
  restarted: 'whyRestarted',
  removed: 'whyRemoved',
  placed: 'whyPlaced',
}
