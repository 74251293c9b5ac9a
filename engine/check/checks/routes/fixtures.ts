/** An Ingress with annotations, and a Check of the requests that pass it. */
import { alwaysYaml, runTrafficCheck, serverYaml, shopTraffic, type TrafficCheckResult } from '../traffic/fixtures.ts'

export const NGINX = 'nginx.ingress.kubernetes.io'
export const AUTH = { [`${NGINX}/auth-url`]: 'http://auth.default.svc/secret-path' }
export const HOST = 'http://shop.example/'
export const NO_FAILURE = "failedRequests('shop') == 0"
const WEB = serverYaml('web', { replicas: 1 })

export const yaml = (
  apiVersion: string,
  kind: string,
  name: string,
  fields: object,
  annotations: object = {},
): string => `---\n${JSON.stringify({ apiVersion, kind, metadata: { name, annotations }, ...fields })}\n`

export function ingress(name: string, annotations: object, path = '/', host = 'shop.example'): string {
  const paths = [{ path, pathType: 'Prefix', backend: { service: { name: 'web', port: { number: 80 } } } }]
  return yaml('networking.k8s.io/v1', 'Ingress', name, { spec: { rules: [{ host, http: { paths } }] } }, annotations)
}

export const service = (spec: object, annotations?: object): string =>
  yaml('v1', 'Service', 'front', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } }, annotations)

export const router = (server: string, http = ''): string =>
  serverYaml('router', {
    replicas: 1,
    image: 'nginx:1.27',
    container: 'volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]',
    pod: 'volumes: [{name: c, configMap: {name: router}}]',
  }) + yaml('v1', 'ConfigMap', 'router', { data: { 'default.conf': `${http} server { listen 80; ${server} }` } })

export const check = (url: string, manifests: string, fields: Record<string, string> = {}): TrafficCheckResult =>
  runTrafficCheck(
    {
      cluster: 'one-node',
      duration: '2s',
      traffic: shopTraffic('5/s', '', url),
      expect: alwaysYaml(NO_FAILURE),
      ...fields,
    },
    WEB + manifests,
  )
