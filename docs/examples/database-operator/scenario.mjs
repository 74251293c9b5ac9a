// The Database resource, the objects that make up a database, and the scenario that both operators are tested with.

const CRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: databases.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: databases, singular: database, kind: Database }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { user: { type: string } } }
            status: { type: object, properties: { phase: { type: string } } }
`

const DATABASE = {
  apiVersion: 'example.com/v1',
  kind: 'Database',
  metadata: { name: 'orders' },
  spec: { user: 'shop' },
}

export const credentials = ({ metadata: { namespace, name }, spec }) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { namespace, name },
  stringData: { user: spec.user },
})

export const service = ({ metadata: { namespace, name } }) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { namespace, name },
  spec: { selector: { database: name }, ports: [{ port: 5432 }] },
})

/** Loads the initial data, and must run only once. `naming` is `{ name }` or `{ generateName }`. */
export const initJob = ({ metadata: { namespace, name } }, naming) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { namespace, ...naming, labels: { database: name } },
  spec: {
    template: {
      spec: { restartPolicy: 'Never', containers: [{ name: 'init', image: 'busybox:1.37', command: ['true'] }] },
    },
  },
})

/** Registers the database for backups. It is in another namespace, so it cannot have an owner reference. */
export const backupEntry = ({ namespace, name }) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { namespace: 'backups', name: `${namespace}.${name}` },
  data: { host: `${name}.${namespace}.svc` },
})

export const scenario = {
  cluster: { nodes: 1 },
  setup: (cluster) => cluster.apply([CRD, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'backups' } }]),
  steps: {
    'create the database': (cluster) => cluster.apply(DATABASE),
    'delete the database': (cluster) => cluster.delete('databases', 'orders'),
    'create it again': (cluster) => cluster.apply(DATABASE),
  },
}
