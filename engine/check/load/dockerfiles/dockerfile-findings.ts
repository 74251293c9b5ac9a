/** Compares the containers of an application with the Dockerfiles from which its repository builds their images. */
import { containersOf } from '../../../api/pod-template.ts'
import type { Container } from '../../../api/types.generated.ts'
import { createFinding } from '../../findings/rule.ts'
import { type DockerfileMismatchCause, dockerfileMismatchRule } from '../../findings/sources/dockerfile-mismatch.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { dummyValueFieldsOf, isDummyPort } from '../../model/objects/assumption.ts'
import { locationIn } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { Stage } from './final-stage.ts'
import { dockerfileFinder, type FoundDockerfile } from './find-dockerfile.ts'

/** Official images that set no user. */
const ROOT_BASE =
  /^(?:docker\.io\/)?(?:library\/)?(?:scratch|alpine|debian|ubuntu|node|python|golang|ruby|php|nginx|openjdk|eclipse-temurin)(?:[:@]|$)/

/** Images with a server that listens on its own port, whatever a later EXPOSE says. */
const SERVER_BASE = /nginx|httpd|apache|caddy|tomcat|aspnet/

function userMismatch({ spec }: Workload, { securityContext }: Container, { user, base }: Stage) {
  const runAsNonRoot = securityContext?.runAsNonRoot ?? spec.securityContext?.runAsNonRoot
  if (!runAsNonRoot || (securityContext?.runAsUser ?? spec.securityContext?.runAsUser) !== undefined) return undefined
  if (user === undefined ? ROOT_BASE.test(base) : user === '0' || user === 'root') return { type: 'root-user' } as const
  return user !== undefined && /^[a-z_][\w-]*$/i.test(user) ? ({ type: 'named-user', user } as const) : undefined
}

/** The variables from which ASP.NET Core takes its ports. The first overrides the second. */
const ASPNET_PORT_VARIABLES = ['ASPNETCORE_URLS', 'ASPNETCORE_HTTP_PORTS']

/** The ports on which the program listens by default, as written, and the variable that sets them if EXPOSE does not. */
function defaultPortsOf({ base, exposed, variables }: Stage): {
  readonly ports: readonly string[]
  readonly variable?: string
} {
  const variable = /aspnet/.test(base) ? ASPNET_PORT_VARIABLES.find((name) => variables.has(name)) : undefined
  if (variable === undefined) return { ports: SERVER_BASE.test(base) ? [] : exposed.map((port) => port.split('/')[0]!) }
  const addresses = variables.get(variable)!.split(';').filter(Boolean)
  return { ports: addresses.map((address) => address.replace(/^.*:|\/$/g, '')), variable }
}

/** The Dockerfile tells only the default, so it says nothing about a container whose command, variables or files may set another port. */
function portMismatch({ spec }: Workload, container: Container, { stage, text }: FoundDockerfile) {
  const { command, args, env = [], envFrom, ports = [], volumeMounts = [] } = container
  const declared = ports.map(({ containerPort }) => containerPort)
  const { ports: written, variable } = defaultPortsOf(stage)
  const exposed = written.map(Number)
  if (declared.length === 0 || exposed.length === 0 || exposed.some(Number.isNaN)) return undefined
  const mountsConfiguration = volumeMounts.some(({ name }) =>
    spec.volumes?.some((volume) => volume.name === name && (volume.configMap || volume.secret || volume.projected)),
  )
  const hasIndirectPort = env.some(({ name, valueFrom }) => valueFrom && /(?:^|_)(?:PORTS?|URLS)$/.test(name))
  if (command || envFrom?.length || mountsConfiguration || hasIndirectPort) return undefined
  const mentioned = JSON.stringify([args, env, text.split('\n')]).split(/\D+/)
  return declared.some((port) => mentioned.includes(`${port}`))
    ? undefined
    : ({ type: 'port', declared, exposed, ...(variable && { variable }) } as const)
}

/** Returns a function that gives the findings of an application. It searches each repository once. */
export function dockerfileChecker(files: FileTree): (application: Application) => readonly Finding[] {
  const findDockerfiles = dockerfileFinder(files)
  return ({ path, manifests, assumptions }) => {
    const { workloads } = indexManifests(manifests)
    const dockerfileOf = findDockerfiles(path, workloads)
    const hasMadeUpPorts = dummyValueFieldsOf(assumptions).some(isDummyPort)
    return workloads.flatMap((workload) =>
      containersOf(workload).flatMap(({ container, path: field }) => {
        const dockerfile = dockerfileOf(container.image ?? '')
        if (!dockerfile) return []
        const ofPorts = hasMadeUpPorts ? undefined : portMismatch(workload, container, dockerfile)
        return [userMismatch(workload, container, dockerfile.stage), ofPorts].flatMap((found) => {
          if (!found) return []
          const cause: DockerfileMismatchCause = { ...found, container: container.name, dockerfile: dockerfile.file }
          const location = locationIn(workload.manifest, [...field, found.type === 'port' ? 'ports' : 'image'])
          return createFinding(dockerfileMismatchRule, location, cause)
        })
      }),
    )
  }
}
