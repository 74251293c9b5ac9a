/** The inspector for the selected object: a summary, `kubectl describe` output, YAML and suggested commands. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { queryWorker, type Selection, select, sendCommand, suggestCommand } from '../page/connection.ts'
import type { Strings } from '../page/strings.ts'
import { useUiState } from '../page/use-shown.ts'
import type { InspectionFormat } from '../worker/messages.ts'
import type {
  DeploymentView,
  IngressView,
  NodeView,
  PodView,
  ReplicaSetView,
  Scene,
  ServiceView,
} from '../worker/scene.ts'
import { ICONS } from './icons.tsx'
import { POD_STATE_LABELS } from './MapNodes.tsx'
import { Sign } from './Sign.tsx'

const KINDS: Readonly<Record<string, string>> = {
  pods: 'Pod',
  nodes: 'Node',
  services: 'Service',
  'ingresses.networking.k8s.io': 'Ingress',
  'deployments.apps': 'Deployment',
  'replicasets.apps': 'ReplicaSet',
}

const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1)

const flagsFor = (key: string): string => {
  const namespace = key.includes('/') ? key.slice(0, key.indexOf('/')) : 'default'
  return namespace === 'default' ? '' : ` -n ${namespace}`
}

/** Suggested commands by resource. `$` stands for the object's name. */
const COMMANDS: Readonly<Record<string, readonly string[]>> = {
  pods: ['kubectl get pod $ -o wide', 'kubectl logs $', 'kubectl delete pod $'],
  nodes: ['kubectl describe node $', 'kubectl cordon $', 'kubectl uncordon $'],
  services: [
    'kubectl run try --image=busybox --restart=Never -- wget -qO- $',
    'kubectl get endpointslices -l kubernetes.io/service-name=$',
  ],
  'ingresses.networking.k8s.io': ['kubectl get ingress $', 'kubectl describe ingress $'],
  'deployments.apps': ['kubectl rollout status deployment/$', 'kubectl scale deployment/$ --replicas=4'],
  'replicasets.apps': ['kubectl get rs $ -o wide'],
}

function SuggestedCommands({
  resource,
  key_,
  words,
}: {
  readonly resource: string
  readonly key_: string
  readonly words: Strings
}) {
  return (
    <ul class="proposals" aria-label={words.typeIt}>
      {(COMMANDS[resource] ?? []).map((pattern) => {
        const command = pattern.replace('$', nameIn(key_)) + flagsFor(key_)
        return (
          <li key={pattern}>
            <button type="button" onClick={() => suggestCommand(command)}>
              <code>{command}</code>
            </button>
          </li>
        )
      })}
    </ul>
  )
}

function PodSummary({ pod, words }: { readonly pod: PodView; readonly words: Strings }) {
  return (
    <dl>
      <dt>{words.status}</dt>
      <dd>
        <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
          <Sign look={pod.look} x={0} y={0} size={6} />
        </svg>{' '}
        {pod.says} · {words[POD_STATE_LABELS[pod.look]]}
        {pod.lately !== '' && <div class="quiet">{pod.lately}</div>}
      </dd>
      <dt>{words.node}</dt>
      <dd>{pod.node || words.none}</dd>
      <dt>{words.address}</dt>
      <dd>{pod.ip || words.none}</dd>
      <dt>{words.owner}</dt>
      <dd>{pod.owner || words.none}</dd>
      <dt>{words.containers}</dt>
      <dd>
        {pod.containers.map(({ name, image, says, restarts }) => (
          <div key={name}>
            <code>{name}</code> {image} · {says}
            {restarts > 0 && ` · ↻${restarts}`}
          </div>
        ))}
        {pod.containers.length === 0 && words.none}
      </dd>
    </dl>
  )
}

function NodeSummary({ node, words }: { readonly node: NodeView; readonly words: Strings }) {
  const command = `${node.powered ? 'poweroff' : 'poweron'} ${node.name}`
  return (
    <dl>
      <dt>{words.status}</dt>
      <dd>{node.ready ? words.lookReady : words.notReady}</dd>
      <dt>{words.address}</dt>
      <dd>{node.address}</dd>
      {node.taints.length > 0 && <dt>Taints</dt>}
      {node.taints.length > 0 && <dd>{node.taints.join(', ')}</dd>}
      <dd class="wide">
        <button
          type="button"
          class={node.powered ? 'danger' : ''}
          title={command}
          onClick={() => sendCommand({ order: 'enter', lines: [command] })}
        >
          {node.powered ? words.killNode : words.bootNode}
        </button>
      </dd>
    </dl>
  )
}

type Fields = readonly (readonly [name: string, value: string | number])[]

const deploymentFields = ({ ready, wanted, updated, available }: DeploymentView, words: Strings): Fields => [
  [words.ready, `${ready}/${wanted}`],
  [words.updated, updated],
  [words.available, available],
]

const replicaSetFields = ({ ready, wanted, owner, image, revision }: ReplicaSetView, words: Strings): Fields => [
  [words.ready, `${ready}/${wanted}`],
  [words.owner, owner || words.none],
  [words.image, image],
  [words.revision, revision || words.none],
]

const serviceFields = ({ type, address, ports, endpoints }: ServiceView, words: Strings): Fields => [
  [words.type, type],
  [words.address, address],
  [words.ports, ports],
  [
    words.endpoints,
    endpoints.map(({ pod, ready }) => nameIn(pod) + (ready ? '' : ` (${words.notReady})`)).join(', ') || words.none,
  ],
]

const ingressFields = ({ hosts, services }: IngressView, words: Strings): Fields => [
  [words.hosts, hosts.join(', ') || words.none],
  [words.services, services.map(nameIn).join(', ') || words.none],
]

/** Empty if the object does not exist at the displayed time. */
function fieldsOf(scene: Scene, { resource, key }: Selection, words: Strings): Fields {
  const isSelected = (item: { readonly key: string }) => item.key === key
  const deployment = resource === 'deployments.apps' && scene.deployments.find(isSelected)
  if (deployment) return deploymentFields(deployment, words)
  const set = resource === 'replicasets.apps' && scene.replicaSets.find(isSelected)
  if (set) return replicaSetFields(set, words)
  const ingress = resource === 'ingresses.networking.k8s.io' && scene.ingresses.find(isSelected)
  if (ingress) return ingressFields(ingress, words)
  const service = resource === 'services' && scene.services.find(isSelected)
  return service ? serviceFields(service, words) : []
}

function Summary({ chosen, words }: { readonly chosen: Selection; readonly words: Strings }) {
  const scene = useUiState((shown) => shown.scene)
  if (!scene) return null
  const pod = chosen.resource === 'pods' && scene.pods.find(({ key }) => key === chosen.key)
  if (pod) return <PodSummary pod={pod} words={words} />
  const node = chosen.resource === 'nodes' && scene.nodes.find(({ name }) => name === chosen.key)
  if (node) return <NodeSummary node={node} words={words} />
  const fields = fieldsOf(scene, chosen, words)
  if (fields.length === 0) return <p class="quiet">{words.gone}</p>
  return (
    <dl>{fields.map(([name, value]) => [<dt key={name}>{name}</dt>, <dd key={`${name}=`}>{String(value)}</dd>])}</dl>
  )
}

function Text({
  chosen,
  as,
  words,
}: {
  readonly chosen: Selection
  readonly as: InspectionFormat
  readonly words: Strings
}) {
  const revision = useUiState((shown) => shown.scene?.revision)
  const [text, setText] = useState<string | undefined>(undefined)
  useEffect(() => {
    let current = true
    void queryWorker({ asks: 'inspection', ...chosen, as }).then((answer) => current && setText(answer))
    return () => {
      current = false
    }
  }, [chosen.resource, chosen.key, as, revision])
  if (text === '') return <p class="quiet">{words.gone}</p>
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a text that scrolls must be reachable by keyboard
    <pre tabIndex={0}>{text ?? ''}</pre>
  )
}

/** Moves focus from the map to the inspector when it opens, and back when it closes. */
function useFocusWhileOpen(chosen: Selection | undefined) {
  const element = useRef<HTMLElement>(null)
  useEffect(() => {
    const from = document.activeElement
    if (!chosen || !from?.closest('.upper-body')) return undefined
    element.current?.focus({ preventScroll: true })
    return () => {
      if (document.activeElement === document.body && from instanceof SVGElement) from.focus({ preventScroll: true })
    }
  }, [chosen])
  return element
}

type Tab = 'summary' | InspectionFormat
const TABS: readonly Tab[] = ['summary', 'describe', 'yaml']

export function Inspector({ words }: { readonly words: Strings }) {
  const chosen = useUiState((shown) => shown.selected)
  const [activeTab, setActiveTab] = useState<Tab>('summary')
  const element = useFocusWhileOpen(chosen)
  if (!chosen) return null
  return (
    <aside
      class="inspector"
      aria-label={`${KINDS[chosen.resource]} ${nameIn(chosen.key)}`}
      ref={element}
      tabIndex={-1}
      onKeyDown={({ key }) => key === 'Escape' && select(undefined)}
    >
      <header>
        <div class="inspector-name">
          <span class="kind">{KINDS[chosen.resource]}</span> <strong>{nameIn(chosen.key)}</strong>
        </div>
        <button type="button" class="bar-button" aria-label={words.close} onClick={() => select(undefined)}>
          {ICONS.close}
        </button>
      </header>
      <div class="sides">
        {TABS.map((item) => (
          <button key={item} type="button" aria-pressed={activeTab === item} onClick={() => setActiveTab(item)}>
            {words[item]}
          </button>
        ))}
      </div>
      <div class="inspector-body">
        {activeTab === 'summary' ? (
          <Summary chosen={chosen} words={words} />
        ) : (
          <Text chosen={chosen} as={activeTab} words={words} />
        )}
        {activeTab === 'summary' && <SuggestedCommands resource={chosen.resource} key_={chosen.key} words={words} />}
      </div>
    </aside>
  )
}
