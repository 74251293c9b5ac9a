/**
 * Manifests for the checker's benchmark: a shop of 12 Deployments, 12 Services and 11 ServiceAccounts, which is the shape of
 * Online Boutique.
 */

const SERVICES = 'ads cart catalog checkout currency email frontend payment recommendations search shipping'.split(' ')

const probe = (name: string): string =>
  name === 'frontend'
    ? `initialDelaySeconds: 10
          httpGet:
            path: /healthz
            port: 8080`
    : `periodSeconds: 5
          grpc:
            port: 8080`

const metadata = (name: string, namespace: string): string => `metadata:
  name: ${name}
  namespace: ${namespace}
  labels:
    app: ${name}`

const server = (service: string, suffix: string): string => `image: registry.example.com/shop/${service}:v1.4.2
        env:
        - name: PORT
          value: "8080"
        - name: CATALOG_ADDRESS
          value: catalog${suffix}:8080
        - name: CACHE_ADDRESS
          value: cache${suffix}:6379
        ports:
        - containerPort: 8080
        readinessProbe:
          ${probe(service)}
        livenessProbe:
          ${probe(service)}`

const CACHE = `image: redis:alpine
        ports:
        - containerPort: 6379
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: 6379
        livenessProbe:
          periodSeconds: 5
          tcpSocket:
            port: 6379`

const deployment = (name: string, namespace: string, account: string, container: string): string => `apiVersion: apps/v1
kind: Deployment
${metadata(name, namespace)}
spec:
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      serviceAccountName: ${account}
      terminationGracePeriodSeconds: 5
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
      containers:
      - name: server
        ${container}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
        resources:
          requests:
            cpu: 100m
            memory: 64Mi
          limits:
            cpu: 200m
            memory: 128Mi
`

const service = (name: string, namespace: string, port: number): string => `apiVersion: v1
kind: Service
${metadata(name, namespace)}
spec:
  type: ClusterIP
  selector:
    app: ${name}
  ports:
  - name: main
    port: ${port}
    targetPort: ${port}
`

function shop(namespace: string, suffix: string): readonly string[] {
  return [
    ...SERVICES.flatMap((name) => [
      deployment(name + suffix, namespace, name + suffix, server(name, suffix)),
      service(name + suffix, namespace, 8080),
      `apiVersion: v1\nkind: ServiceAccount\n${metadata(name + suffix, namespace)}\n`,
    ]),
    deployment(`cache${suffix}`, namespace, 'default', CACHE),
    service(`cache${suffix}`, namespace, 6379),
  ]
}

/** Copies of the shop in one file: each in a namespace of its own, or all in one namespace under different names. */
export const shops = (copies: number, layout: 'namespaces' | 'names'): string =>
  Array.from({ length: copies }, (_item, copy) =>
    layout === 'namespaces' ? shop(`shop-${copy}`, '') : shop('default', `-${copy}`),
  )
    .flat()
    .join('---\n')
