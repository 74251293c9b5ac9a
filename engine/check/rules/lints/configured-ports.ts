/** A lint that compares the port which a variable or a flag gives to a server with the ports to which its Services forward. */
import { containersOf } from '../../../api/pod-template.ts'
import type { Container, Pod } from '../../../api/types.generated.ts'
import { unique } from '../../../std/lists.ts'
import { type ContainerConfigValue, containerConfigOf } from '../../deploy/calls/container-config.ts'
import { unseen } from '../../findings/doubts.ts'
import { joinNames } from '../../findings/wording.ts'
import { referencesByNameOf } from '../../load/references/edges.ts'
import { isDummyPort } from '../../model/objects/assumption.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { hasUnmodelledImage } from './image-knowledge.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import { lookupsOf } from './references/view.ts'
import { hasKnownListeningPorts } from './service-ports.ts'

/** The settings by which Node.js, Spring Boot, ASP.NET Core and many others choose their own port. */
const PORT_SETTING = /^(?:PORT|SERVER_PORT|ASPNETCORE_HTTP_PORTS|ASPNETCORE_URLS|-{0,2}(?:server\.)?port)$/

const portIn = ({ textWithoutSecrets }: ContainerConfigValue): number | undefined => {
  const digits = /^(?:https?:\/\/[^;/]*:|:|--?[\w.]+=)?(\d{2,5})\/?$/.exec(textWithoutSecrets.trim())?.[1]
  return digits === undefined ? undefined : Number(digits)
}

/** A ConfigMap that several workloads load may set the port of another one. */
const isShared = ({ isLoadedInBulk, manifest }: ContainerConfigValue, inventory: ManifestIndex): boolean =>
  isLoadedInBulk === true &&
  inventory.workloads.filter((workload) =>
    referencesByNameOf(workload.manifest, 'dependency').some(
      ({ target }) => inventory.find(target.kind, target.namespace, target.name)?.manifest === manifest,
    ),
  ).length > 1

/** Beside `--host db`, `--port` is the port of another server. */
const namesOtherHost = ({ key, text }: ContainerConfigValue): boolean =>
  /^(?:server_)?host(?:name)?$/i.test(key) && !/0\.0\.0\.0|::|localhost|127\.0\.0\.1|^(?:--?\w+=)?\*?$/.test(text)

/** The flag or variable whose name says that it chooses the port on which the container listens. */
export function ownPortSetting(
  commandLine: readonly ContainerConfigValue[],
  variables: readonly ContainerConfigValue[],
  inventory: ManifestIndex,
): ContainerConfigValue | undefined {
  const setting = [...commandLine, ...variables].find(
    (value) => PORT_SETTING.test(value.key) && portIn(value) && !isShared(value, inventory),
  )
  if (!setting || (commandLine.includes(setting) ? commandLine : variables).some(namesOtherHost)) return undefined
  return setting
}

/** The targets that the setting should have named. That of a further port, such as `--grpc-port`, does not open the first declared one. */
function mainTargets(targets: readonly number[], { ports }: Container, configured: number): readonly number[] {
  const first = ports?.[0]?.containerPort
  return first && targets.includes(first) && !targets.includes(configured) ? [first] : targets
}

function unusedConfiguredPort(pod: Pod, { lintInput, manifest }: LintContext): LintResult {
  const [container, ...sidecars] = pod.spec.containers
  const services = lintInput.servicesOf(pod)
  if (!container || sidecars.length > 0 || services.length === 0) return undefined
  if (lintInput.standInFields?.some(isDummyPort)) return undefined
  const { inventory, inApplication } = lookupsOf(lintInput)
  const workload = inApplication.workloadOf(manifest)
  const placed = workload && containersOf(workload).find((one) => one.container.name === container.name)
  const hasKnownPorts = hasKnownListeningPorts(lintInput, pod)
  if (!placed || (hasKnownPorts && !hasUnmodelledImage(lintInput, pod, container))) return undefined
  const { variables, commandLine, files } = containerConfigOf(workload, placed, [inventory])
  const setting = ownPortSetting(commandLine, variables, inventory)
  if (!setting) return undefined
  const numberOf = (target: number | string): number | undefined =>
    typeof target === 'number' ? target : container.ports?.find(({ name }) => name === target)?.containerPort
  const targets = unique(
    services
      .flatMap(({ spec }) => spec.ports ?? [])
      .flatMap(({ port, targetPort }) => numberOf(targetPort ?? port) ?? []),
  )
  // A container that declares both ports serves both, as with a Service that is only for its metrics.
  const declared = (container.ports ?? []).map(({ containerPort }) => containerPort)
  if (declared.includes(portIn(setting)!) && targets.some((port) => declared.includes(port))) return undefined
  // Any other setting that has the target port may open it, as for a proxy in the same container.
  const mentioned = [...variables, ...commandLine, ...files].flatMap(({ text }) => text.split(/\D+/))
  const explaining = mainTargets(targets, container, portIn(setting)!)
  if (targets.length === 0 || explaining.some((port) => mentioned.includes(`${port}`))) return undefined
  const names = joinNames(services.map(({ metadata }) => `Service "${metadata.name}"`))
  return {
    message: `${setting.subject} sets the port ${portIn(setting)}, but ${names} forwards to port ${joinNames(targets.map(String))}`,
    place: setting.manifest.placeOf(setting.path.map(String)),
    doubt: hasKnownPorts && unseen('an image rule states the ports, so the program may ignore this setting'),
  }
}

export const CONFIGURED_PORTS: Lints = {
  'configured-port-mismatch': {
    subject: 'Pod',
    description:
      "A flag, or a variable such as PORT, tells a server which port to listen on, but the server's Services forward to a different port.",
    why: 'If the program reads this setting, connections to the Service are refused.',
    fix: 'Use the same port in the setting, in containerPort and in targetPort.',
    field: 'spec',
    check: unusedConfiguredPort,
  },
}
