/** Compares the in-cluster addresses in environment variables with the Services of the environment. */
import type { Container, Pod } from '../../api/types.generated.ts'
import type { Context, Result } from './lint.ts'
import { lacksService, missingPort, serviceHint, serviceNamed } from './surroundings.ts'

interface Address {
  readonly name: string
  readonly namespace: string
  readonly port: string | undefined
}

/** In other schemes, such as s3, the authority is not a host. */
const SCHEME = '(?:https?|wss?|grpcs?|tcp|rediss?|valkey|postgres(?:ql)?|mysql2?|mariadb|mongodb|amqps?|mqtts?|nats)'
const LABEL = '([a-z][a-z0-9-]{0,62})'
const PORT = '(?::(\\d+))?(?=$|[/?,;\\s"\'])'
const SHORT = new RegExp(`\\b${SCHEME}://(?:[^/@\\s]{1,200}@)?${LABEL}${PORT}(?![^/\\s]{0,200}@)`, 'g')
const QUALIFIED = new RegExp(`(?<![\\w)}*-])${LABEL}\\.${LABEL}\\.svc(?:\\.cluster\\.local\\.?)?${PORT}`, 'g')

/** Variables that list names to accept or to bypass, which are not connected to. */
const NOT_A_TARGET = /no_proxy|origin|allowed|trusted|cors|audience|issuer/i

function addressesIn(value: string, { metadata, spec }: Pod): readonly Address[] {
  const qualified = [...value.matchAll(QUALIFIED)].map(([, name = '', namespace = '', port]) => ({
    name,
    namespace,
    port,
  }))
  const hasOtherDomains =
    spec.dnsConfig?.searches?.length || spec.hostNetwork || /Default|None/.test(spec.dnsPolicy ?? '')
  const local = ['localhost', spec.hostname, ...(spec.hostAliases ?? []).flatMap(({ hostnames = [] }) => hostnames)]
  const short = (hasOtherDomains ? [] : [...value.matchAll(SHORT)])
    .map(([, name = '', port]) => ({ name, namespace: metadata.namespace ?? 'default', port }))
    .filter(({ name }) => !local.includes(name))
  return [...qualified, ...short]
}

export function unknownAddresses({ name: container, env = [] }: Container, { scene, pod }: Context): Result {
  if (!scene.unrenderedIn || !pod) return undefined
  return env.flatMap(({ name: variable, value = '' }) =>
    (NOT_A_TARGET.test(variable) ? [] : addressesIn(value, pod)).flatMap(({ name, namespace, port }) => {
      const subject = `variable ${variable} of container "${container}" names Service ${namespace}/${name}`
      if (lacksService(scene, namespace, name))
        return [
          { message: `${subject}, which is not in the environment`, value, fix: serviceHint(scene, namespace, name) },
        ]
      const service = serviceNamed(scene, namespace, name)
      // The name of a headless Service resolves to its Pods, on any port.
      const problem = service && port && service.spec?.clusterIP !== 'None' && missingPort(service, Number(port))
      return problem ? [{ message: `${subject}, which ${problem}`, value, fix: undefined }] : []
    }),
  )
}
