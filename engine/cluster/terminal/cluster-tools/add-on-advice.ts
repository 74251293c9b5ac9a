/** The answers to `minikube addons` and `microk8s enable`, which depend on the add-ons that the cluster has. */
import { DEFAULT_STORAGE_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'
import { getObject, listObjects, type Store } from '../../../etcd/store.ts'
import { PATCH_METRICS_SERVER } from '../../presets/add-ons.ts'
import { START_LAPTOP } from '../../presets/how-to-start.ts'
import { STANDARD_CLASS } from '../../presets/laptop-add-ons.ts'
import { storeOf, type World } from '../../world.ts'
import type { Advice } from './advice.ts'

interface AddOn {
  /** Its names in minikube and MicroK8s. */
  readonly names: readonly string[]
  readonly description: string
  readonly isInstalled: (store: Store, world: World) => boolean
  /** Completes "To add it, …". */
  readonly installation: string
}

const hasDeployment = (store: Store, key: string): boolean => getObject(store, 'deployments.apps', key) !== undefined

const ADD_ONS: readonly AddOn[] = [
  {
    names: ['ingress'],
    description: 'an Ingress controller',
    isInstalled: (store) =>
      ['ingress-nginx/ingress-nginx-controller', 'kube-system/ingress-controller'].some((key) =>
        hasDeployment(store, key),
      ),
    installation:
      'run `kubectl apply -f add-ons/ingress-controller.yaml`. It serves `ingressClassName: generic` on the node port 30080',
  },
  {
    names: ['metrics-server', 'heapster'],
    description: 'metrics-server',
    isInstalled: (store) => hasDeployment(store, 'kube-system/metrics-server'),
    installation: `run \`kubectl apply -f add-ons/metrics-server.yaml\`, and then \`${PATCH_METRICS_SERVER}\``,
  },
  {
    names: [
      'default-storageclass',
      'storage-provisioner',
      'storage-provisioner-rancher',
      'storage',
      'hostpath-storage',
    ],
    description: 'a default StorageClass',
    isInstalled: (store) =>
      listObjects(store, 'storageclasses.storage.k8s.io').some(
        ({ metadata }) => metadata.annotations?.[DEFAULT_STORAGE_CLASS_ANNOTATION] === 'true',
      ),
    installation: `run \`kubectl apply -f add-ons/local-path-storage.yaml\`, and then \`kubectl annotate storageclass local-path ${DEFAULT_STORAGE_CLASS_ANNOTATION}=true\``,
  },
  {
    names: ['metallb'],
    description: 'load balancers for Services',
    isInstalled: (_store, { cloud }) => cloud !== undefined,
    installation: START_LAPTOP,
  },
  {
    names: ['dns', 'coredns'],
    description: 'CoreDNS',
    isInstalled: (store) => hasDeployment(store, 'kube-system/coredns'),
    installation: 'start with a new cluster',
  },
]

export const NO_DASHBOARD =
  'There is no dashboard. `kubectl get all` lists the same objects, and the Map of the playground draws them.'

function missingAddOn(name: string): string {
  if (name === 'dashboard') return NO_DASHBOARD
  if (name === 'ingress-dns')
    return 'There is no DNS server for the hosts of Ingresses. Add each host to /etc/hosts, or use `curl -H "Host: HOST"`.'
  if (name === 'registry') return 'No registry is needed in the cluster: build images with `docker build`.'
  return `There is no add-on "${name}". \`ls add-ons\` lists those that you can install with \`kubectl apply -f\`.`
}

function adviceForOne(world: World, name: string): Advice {
  const addOn = ADD_ONS.find(({ names }) => names.includes(name))
  if (!addOn) return { text: missingAddOn(name) }
  return addOn.isInstalled(storeOf(world), world)
    ? { text: `This cluster already has ${addOn.description}.`, output: '' }
    : { text: `This cluster lacks ${addOn.description}. To add it, ${addOn.installation}.` }
}

/** As in minikube, the add-on creates the class `standard` again, or makes it the default again. */
function restoresStandardClass(world: World, names: readonly string[]): boolean {
  const standard = getObject(storeOf(world), 'storageclasses.storage.k8s.io', 'standard')
  const isDefault = standard?.metadata.annotations?.[DEFAULT_STORAGE_CLASS_ANNOTATION] === 'true'
  return world.isLaptop === true && names.join() === 'default-storageclass' && !isDefault
}

/** MicroK8s takes an add-on's settings after a colon. */
export function enableAdvice(world: World, names: readonly string[]): Advice {
  if (restoresStandardClass(world, names))
    return {
      text: 'This cluster lacks the default StorageClass "standard".',
      equivalent: ['sh', '-c', `echo '${STANDARD_CLASS}' | kubectl apply -f -`],
    }
  const all = names.map((name) => adviceForOne(world, name.split(':')[0]!))
  const text = all.map((one) => one.text).join('\n')
  return all.every(({ output }) => output !== undefined) ? { text, output: '' } : { text }
}

export function listAdvice(world: World): Advice {
  const installed = ADD_ONS.filter(({ isInstalled }) => isInstalled(storeOf(world), world))
  const list = installed.map(({ description }) => description).join(', ') || 'no add-ons'
  return { text: `This cluster has ${list}. \`ls add-ons\` lists the manifests of others.`, output: '' }
}
