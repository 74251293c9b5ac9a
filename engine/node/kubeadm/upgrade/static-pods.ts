/**
 * Upgrades the control plane one static Pod at a time: replaces its manifest and waits for the kubelet to restart it.
 * Manual edits are lost; the old manifest is backed up.
 *
 * Upstream: cmd/kubeadm/app/phases/upgrade/staticpods.go
 * Left out: etcd data backups, and restoring them if etcd fails to start.
 */
import type { Pod } from '../../../api/types.generated.ts'
import { minutes, seconds, timestamp } from '../../../std/time.ts'
import { CONFIG_HASH } from '../../kubelet/manifest.ts'
import { renewNamed } from '../certs.ts'
import { wishesIn } from '../configuration.ts'
import { placeOf } from '../control-plane-machine.ts'
import { manifestsFor } from '../manifests.ts'
import {
  askAsAdmin,
  type Desk,
  machineName,
  type Notes,
  type Step,
  saying,
  type Told,
  textAt,
  write,
} from '../workflow.ts'
import { componentPods, SYSTEM } from './running.ts'

/** The components in upgrade order, with the certificates renewed for each. */
const CERTIFICATES: Readonly<Record<string, readonly string[]>> = {
  etcd: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'],
  'kube-apiserver': ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', 'apiserver-etcd-client'],
  'kube-controller-manager': ['controller-manager.conf'],
  'kube-scheduler': ['scheduler.conf'],
}

const SAYS = '[upgrade/staticpods]'

const pathOf = (component: string): string => `/etc/kubernetes/manifests/${component}.yaml`

const backupOf = ({ notes }: Desk, component: string): string => `${notes.backup}/${component}.yaml`

/** `2026-01-05-09-10-00` */
const dated = (desk: Desk): string => timestamp(desk.now).slice(0, 19).replaceAll(/[T:]/g, '-')

export const temporary = (desk: Desk, name: string): string => `/etc/kubernetes/tmp/${name}-${dated(desk)}`

function newManifests(desk: Desk): Notes {
  const { podSubnet } = wishesIn(desk.notes.configuration ?? '')
  return manifestsFor(placeOf(desk), [], podSubnet, desk.notes.target)
}

const isNew = (desk: Desk, component: string): boolean =>
  newManifests(desk)[pathOf(component)] !== textAt(desk, pathOf(component))

const begin: Step = (desk) => {
  const number = Math.floor(desk.host.draw('manifests', desk.now) * 4_000_000_000)
  return {
    out: `${SAYS} Writing new Static Pod manifests to "/etc/kubernetes/tmp/kubeadm-upgraded-manifests${number}"\n`,
    keeps: { backup: temporary(desk, 'kubeadm-backup-manifests'), replaced: '' },
  }
}

/** The config hash on the mirror Pod, which identifies the manifest that the kubelet runs. */
function hashOf(desk: Desk, component: string): string {
  const { body } = askAsAdmin(desk, ['GET', `${SYSTEM}/pods/${component}-${machineName(desk)}`])
  return (body as Partial<Pod>).metadata?.annotations?.[CONFIG_HASH] ?? ''
}

const replace =
  (component: string): Step =>
  (desk): Told => {
    const preparing = `${SAYS} Preparing for "${component}" upgrade\n`
    const [path, backup] = [pathOf(component), backupOf(desk, component)]
    // Upgrading the API server renews its etcd client certificate, so etcd is restarted too.
    const isTouched = isNew(desk, component) || (component === 'etcd' && isNew(desk, 'kube-apiserver'))
    if (!isTouched) {
      const out = `${preparing}${SAYS} Current and new manifests of ${component} are equal, skipping upgrade\n`
      return { out, keeps: { waits: '' } }
    }
    const names = CERTIFICATES[component]!
    for (const name of names) renewNamed(desk, name)
    const renewed = names.map((name) => `${SAYS} Renewing ${name} certificate\n`).join('')
    const moved = isNew(desk, component)
      ? `${SAYS} Moving new manifest to "${path}" and backing up old manifest to "${backup}"\n`
      : `${SAYS} Restarting the ${component} static pod and backing up its manifest to "${backup}"\n`
    const hash = isNew(desk, component) ? hashOf(desk, component) : 'as before'
    write(desk, { [backup]: textAt(desk, path) ?? '', [path]: newManifests(desk)[path]! })
    const waiting = `${SAYS} Waiting for the kubelet to restart the component\n${SAYS} This can take up to 5m0s\n`
    const replaced = `${desk.notes.replaced} ${component}`.trim()
    return { out: preparing + renewed + moved + waiting, keeps: { waits: hash, replaced }, takes: seconds(1) }
  }

const PATIENCE = minutes(5)

/** Restores the old manifests. etcd is rolled back only if it was the component that failed. */
function takenBack(desk: Desk, component: string): Told {
  for (const one of (desk.notes.replaced ?? '').split(' '))
    if (one !== 'etcd' || component === 'etcd') write(desk, { [pathOf(one)]: textAt(desk, backupOf(desk, one)) ?? '' })
  const why = `static Pod hash for component ${component} on Node ${machineName(desk)} did not change after 5m0s: context deadline exceeded`
  return {
    fails: `error execution phase control-plane: couldn't complete the static pod upgrade: couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${why}`,
  }
}

const running =
  (component: string): Step =>
  (desk): Told => {
    const { waits = '' } = desk.notes
    if (waits === '') return {}
    const hash = hashOf(desk, component)
    const pods = hash === '' || hash === waits ? [] : componentPods(desk, component)
    if (pods.length > 0 && pods.every(({ status }) => status?.phase === 'Running'))
      return {
        out: `[apiclient] Found ${pods.length} Pods for label selector component=${component}\n${SAYS} Component "${component}" upgraded successfully!\n`,
      }
    return desk.now - desk.since < PATIENCE ? { takes: seconds(1), again: true } : takenBack(desk, component)
  }

/** Requires `target` (the version) and `configuration` (the ClusterConfiguration) in the workflow data. */
export const REPLACING: readonly Step[] = [
  begin,
  ...Object.keys(CERTIFICATES).flatMap((component) => [
    replace(component),
    running(component),
    ...(component === 'etcd' ? [saying('[upgrade/etcd] Waiting for etcd to become available')] : []),
  ]),
  saying('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!'),
]
