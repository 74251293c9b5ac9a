/** The inspector for the selected object: a summary with suggested commands, its YAML, Events, logs and description. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { sendCommand } from '../../session/cluster-worker.ts'
import { isEarlyLesson } from '../../session/early-lesson.ts'
import { type Selection, select } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { useIsDump, useUiState } from '../../session/use-ui-state.ts'
import { WhyButton } from '../../session/WhyButton.tsx'
import { backendsText } from '../../ui/cluster/backend-text.ts'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import type { PodEvent } from '../../ui/cluster/object-names.ts'
import { HISTORY_LABELS, KINDS, nameIn } from '../../ui/cluster/object-names.ts'
import type { RouteView } from '../../ui/cluster/route-views.ts'
import { POD_STATE_LABELS, StatusIcon } from '../../ui/cluster/StatusIcon.tsx'
import type {
  ClaimView,
  DeploymentView,
  NodeView,
  PodView,
  ReplicaSetView,
  Scene,
  ServiceView,
} from '../../ui/cluster/scene.ts'
import { ICONS } from '../../ui/icons.tsx'
import type { Strings } from '../../ui/strings.ts'
import { browserUrlOf, openInBrowser } from '../browser/open.ts'
import { InspectionView, RowSummary } from './InspectionView.tsx'
import type { InspectionFormat } from './inspect.ts'
import { inspectorStrings } from './strings.ts'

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
  'httproutes.gateway.networking.k8s.io': ['kubectl get httproute $', 'kubectl describe httproute $'],
  'deployments.apps': ['kubectl rollout status deployment/$', 'kubectl scale deployment/$ --replicas=4'],
  'replicasets.apps': ['kubectl get rs $ -o wide'],
  'statefulsets.apps': ['kubectl rollout status statefulset/$', 'kubectl scale statefulset/$ --replicas=3'],
  'daemonsets.apps': ['kubectl rollout status daemonset/$'],
  'jobs.batch': ['kubectl get pods -l job-name=$'],
  'cronjobs.batch': ['kubectl create job try --from=cronjob/$'],
  'horizontalpodautoscalers.autoscaling': ['kubectl get hpa $ --watch'],
  persistentvolumeclaims: ['kubectl describe pvc $'],
}

const worksInDump = (command: string): boolean => /^kubectl (get|describe) (?!.*--watch)/.test(command)

function SuggestedCommands({
  resource,
  key_,
  strings,
}: {
  readonly resource: string
  readonly key_: string
  readonly strings: Strings
}) {
  const isDump = useIsDump()
  const patterns = (COMMANDS[resource] ?? []).filter((pattern) => !isDump || worksInDump(pattern))
  return (
    <ul class="proposals" aria-label={strings.typeIt}>
      {patterns.map((pattern) => {
        const command = pattern.replace('$', nameIn(key_)).replace(/ -- |$/, `${flagsFor(key_)}$&`)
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

function PodSummary({ pod, strings }: { readonly pod: PodView; readonly strings: Strings }) {
  return (
    <dl>
      <dt>{strings.status}</dt>
      <dd>
        <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
          <StatusIcon health={pod.health} x={0} y={0} size={6} />
        </svg>{' '}
        {pod.status} · {strings[POD_STATE_LABELS[pod.health]]}
        {pod.progress !== '' && <div class="quiet">{pod.progress}</div>}
      </dd>
      <dt>{strings.node}</dt>
      <dd>{pod.node || strings.none}</dd>
      <dt>{strings.address}</dt>
      <dd>{pod.ip || strings.none}</dd>
      <dt>{strings.owner}</dt>
      <dd>{pod.owner || strings.none}</dd>
      <dt>{strings.containers}</dt>
      <dd>
        {pod.containers.map(({ name, image, status, restarts }) => (
          <div key={name}>
            <code>{name}</code> {image} · {status}
            {restarts > 0 && ` · ↻${restarts}`}
          </div>
        ))}
        {pod.containers.length === 0 && strings.none}
      </dd>
    </dl>
  )
}

function NodeSummary({ node, strings }: { readonly node: NodeView; readonly strings: Strings }) {
  const isDump = useIsDump()
  const command = `${node.powered ? 'poweroff' : 'poweron'} ${node.name}`
  return (
    <dl>
      <dt>{strings.status}</dt>
      <dd>{node.ready ? strings.podReady : strings.notReady}</dd>
      <dt>{strings.address}</dt>
      <dd>{node.address}</dd>
      {node.taints.length > 0 && <dt>Taints</dt>}
      {node.taints.length > 0 && <dd>{node.taints.join(', ')}</dd>}
      {!isDump && (
        <dd class="wide">
          <button
            type="button"
            class={node.powered ? 'danger' : ''}
            title={command}
            onClick={() => sendCommand({ type: 'enter', lines: [command] })}
          >
            {node.powered ? strings.killNode : strings.bootNode}
          </button>
        </dd>
      )}
    </dl>
  )
}

type Fields = readonly (readonly [name: string, value: string | number])[]

const deploymentFields = ({ ready, desired: wanted, updated, available }: DeploymentView, strings: Strings): Fields => [
  [strings.ready, `${ready}/${wanted}`],
  [strings.updated, updated],
  [strings.available, available],
]

const replicaSetFields = (
  { ready, desired: wanted, owner, image, revision }: ReplicaSetView,
  strings: Strings,
): Fields => [
  [strings.ready, `${ready}/${wanted}`],
  [strings.owner, owner || strings.none],
  [strings.image, image],
  ...(isEarlyLesson() ? [] : [[strings.revision, revision || strings.none] as const]),
]

const serviceFields = (
  { type, address, ports, endpoints, hasUnreadEndpoints }: ServiceView,
  strings: Strings,
): Fields => [
  [strings.type, type],
  [strings.address, address],
  [strings.ports, ports],
  [
    strings.endpoints,
    endpoints.map(({ pod, ready }) => nameIn(pod) + (ready ? '' : ` (${strings.notReady})`)).join(', ') ||
      (hasUnreadEndpoints ? inspectorStrings().notInDump : strings.none),
  ],
]

const routeFields = (route: RouteView, strings: Strings): Fields => [
  [strings.hosts, route.hosts.join(', ') || strings.none],
  [strings.services, backendsText(route, strings)],
]

const claimFields = ({ phase, volume, storageClass }: ClaimView, strings: Strings): Fields => [
  [strings.status, phase],
  ['PersistentVolume', volume || strings.none],
  ['StorageClass', storageClass || strings.none],
]

/** Empty for any other kind, and if the object does not exist at the displayed time. */
function fieldsOf(scene: Scene, { resource, key }: Selection, strings: Strings): Fields {
  const isSelected = (item: { readonly key: string }) => item.key === key
  const deployment = resource === 'deployments.apps' && scene.deployments.find(isSelected)
  if (deployment) return deploymentFields(deployment, strings)
  const set = resource === 'replicasets.apps' && scene.replicaSets.find(isSelected)
  if (set) return replicaSetFields(set, strings)
  const route = scene.routes.find((one) => one.resource === resource && isSelected(one))
  if (route) return routeFields(route, strings)
  const claim = resource === 'persistentvolumeclaims' && scene.claims.find(isSelected)
  if (claim) return claimFields(claim, strings)
  const service = resource === 'services' && scene.services.find(isSelected)
  return service ? serviceFields(service, strings) : []
}

function Summary({ selected, strings }: { readonly selected: Selection; readonly strings: Strings }) {
  const scene = useUiState((state) => state.scene)
  if (!scene) return null
  const pod = selected.resource === 'pods' && scene.pods.find(({ key }) => key === selected.key)
  if (pod) return <PodSummary pod={pod} strings={strings} />
  const node = selected.resource === 'nodes' && scene.nodes.find(({ name }) => name === selected.key)
  if (node) return <NodeSummary node={node} strings={strings} />
  const fields = fieldsOf(scene, selected, strings)
  if (fields.length === 0) return <RowSummary selected={selected} strings={strings} />
  return (
    <dl>{fields.map(([name, value]) => [<dt key={name}>{name}</dt>, <dd key={`${name}=`}>{String(value)}</dd>])}</dl>
  )
}

/** What has happened to a Pod, which may be gone. */
function eventsOf(pod: PodView | undefined): readonly PodEvent[] {
  if (!pod) return ['removed']
  const applies = {
    restarted: pod.restarts > 0,
    removed: pod.health === 'leaving' || pod.isEvicted,
    placed: pod.node !== '',
  }
  return (['restarted', 'removed', 'placed'] as const).filter((event) => applies[event])
}

/** Every object offers "Why?", because the diagnosis finds more than the map marks. */
function Questions({ selected, strings }: { readonly selected: Selection; readonly strings: Strings }) {
  const { resource, key } = selected
  const pod = useUiState((state) => state.scene)?.pods.find((view) => view.key === key)
  const isDump = useIsDump()
  const events = resource === 'pods' && !isDump ? eventsOf(pod) : []
  return (
    <p class="why-questions">
      {(resource !== 'pods' || pod) && (
        <WhyButton
          question={{ type: 'object', resource, key }}
          text={strings.why}
          about={`${KINDS[resource]} ${nameIn(key)}`}
        />
      )}
      {events.map((event) => (
        <WhyButton key={event} question={{ type: 'history', key, event }} text={strings[HISTORY_LABELS[event]]} />
      ))}
    </p>
  )
}

/** Moves focus from the map to the inspector when it opens, and back when it closes. */
function useFocusWhileOpen(selected: Selection | undefined) {
  const element = useRef<HTMLElement>(null)
  useEffect(() => {
    const from = document.activeElement
    if (!selected || !from?.closest('.upper-body')) return undefined
    element.current?.focus({ preventScroll: true })
    return () => {
      if (document.activeElement === document.body && from instanceof HTMLElement) from.focus({ preventScroll: true })
    }
  }, [selected])
  return element
}

type Tab = 'summary' | Exclude<InspectionFormat, 'get'>
const TABS: readonly Tab[] = ['summary', 'yaml', 'events', 'logs', 'describe']

const KINDS_WITH_LOGS = ['Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob']

export function Inspector({ strings }: { readonly strings: Strings }) {
  const selected = useUiState((state) => state.selected)
  const [chosenTab, setChosenTab] = useState<Tab>('summary')
  const element = useFocusWhileOpen(selected)
  const isDump = useIsDump()
  if (!selected) return null
  const { resource, key } = selected
  const kind = KINDS[resource] ?? resource
  const words = inspectorStrings()
  const labelOf = (tab: Tab): string => (tab === 'events' || tab === 'logs' ? words[tab] : strings[tab])
  const tabs = TABS.filter((tab) => tab !== 'logs' || KINDS_WITH_LOGS.includes(kind))
  const activeTab = tabs.includes(chosenTab) ? chosenTab : 'summary'
  const url = browserUrlOf(selected)
  return (
    <aside
      class="inspector"
      aria-label={`${kind} ${nameIn(key)}`}
      ref={element}
      tabIndex={-1}
      onKeyDown={(event) => event.key === 'Escape' && select(undefined)}
    >
      <header>
        <div class="inspector-name">
          <KindIcon kind={kind} /> <span class="kind">{kind}</span> <strong>{nameIn(key)}</strong>
        </div>
        {url && !isDump && (
          <button type="button" class="open-in-browser" onClick={() => openInBrowser(url)}>
            {words.openInBrowser}
          </button>
        )}
        <button type="button" class="bar-button" aria-label={strings.close} onClick={() => select(undefined)}>
          {ICONS.close}
        </button>
      </header>
      <div class="sides">
        {tabs.map((tab) => (
          <button key={tab} type="button" aria-pressed={activeTab === tab} onClick={() => setChosenTab(tab)}>
            {labelOf(tab)}
          </button>
        ))}
      </div>
      {activeTab === 'summary' ? (
        <div class="inspector-body">
          <Questions selected={selected} strings={strings} />
          <Summary key={`${resource} ${key}`} selected={selected} strings={strings} />
          <SuggestedCommands resource={resource} key_={key} strings={strings} />
        </div>
      ) : (
        <InspectionView
          key={`${resource} ${key} ${activeTab}`}
          selected={selected}
          as={activeTab}
          label={labelOf(activeTab)}
          strings={strings}
        />
      )}
    </aside>
  )
}
