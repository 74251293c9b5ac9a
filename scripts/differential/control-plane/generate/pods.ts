/** Pod templates. The annotations `fakelet/…` tell the fake kubelet how the containers behave. */

import fc, { type Arbitrary } from 'fast-check'
import { HOSTNAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import { sometimes, weighted } from '../../choices.ts'
import { HOLD_FINALIZER, NODES } from '../history.ts'

export const CLAIM_NAME = 'shared'
export const TAINT_KEY = 'example.com/maintenance'

/** A replacement returns to the tainted node. If it were evicted sooner, the step would never settle. */
const TOLERATION_SECONDS = 6

const onNode = (name: string): object => ({ matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }] })

/** Keeps a Pod on the nodes of its run. The preference spares the scheduler a tie, which it would break at random. */
const nodeAffinity = fc.constantFrom(...NODES).map((preferred) => ({
  requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: NODES.map(onNode) },
  preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference: onNode(preferred) }],
}))

const onePerNode = (app: string): object => ({
  requiredDuringSchedulingIgnoredDuringExecution: [
    { topologyKey: HOSTNAME_LABEL, labelSelector: { matchLabels: { app } } },
  ],
})

const container = fc.record({
  name: fc.constant('main'),
  image: fc.constant('app:1'),
  ports: fc.tuple(
    fc.record({ name: fc.constant('http'), containerPort: fc.constant(8080), hostPort: sometimes(15, 8080) }),
  ),
  resources: sometimes<object>(
    3,
    { requests: { cpu: '100m' } },
    { limits: { cpu: '200m', memory: '64Mi' } },
    { requests: { cpu: '3' } },
  ),
})

const NEVER_READY = { 'fakelet/never-ready': 'true' }
const HANGS_IN_TERMINATION = { 'fakelet/stuck': 'true' }
const COMPLETES = { 'fakelet/exit-after': '0.5' }
const FAILS = { ...COMPLETES, 'fakelet/exit-code': '1' }

export interface TemplateOptions {
  readonly app: string
  readonly usesClaim: boolean
}

function template(
  { app, usesClaim }: TemplateOptions,
  restartPolicy: Arbitrary<string>,
  annotations: Arbitrary<object | undefined>,
): Arbitrary<PodTemplate> {
  return fc.record({
    metadata: fc.record({
      labels: fc.constant({ app, team: 'shop' }),
      annotations,
      finalizers: sometimes(20, [HOLD_FINALIZER]),
    }),
    spec: fc.record({
      restartPolicy,
      affinity: fc.record({ nodeAffinity, podAntiAffinity: sometimes(10, onePerNode(app)) }),
      tolerations: sometimes<object>(
        6,
        [{ key: TAINT_KEY, operator: 'Exists' }],
        [{ key: TAINT_KEY, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: TOLERATION_SECONDS }],
      ),
      terminationGracePeriodSeconds: sometimes(10, 0, 5),
      containers: fc.tuple(container),
      volumes: fc.constant(
        usesClaim ? [{ name: 'shared', persistentVolumeClaim: { claimName: CLAIM_NAME } }] : undefined,
      ),
    }),
  })
}

export interface PodTemplate {
  readonly metadata: object
  readonly spec: object
}

export const serverTemplate = (options: TemplateOptions): Arbitrary<PodTemplate> =>
  template(options, fc.constant('Always'), sometimes<object>(3, NEVER_READY, HANGS_IN_TERMINATION))

export const batchTemplate = (options: TemplateOptions): Arbitrary<PodTemplate> =>
  template(
    options,
    weighted([4, fc.constant('Never')], [1, fc.constant('OnFailure')]),
    sometimes<object>(2, COMPLETES, FAILS, HANGS_IN_TERMINATION),
  )

/** Patches of a template. The fake kubelet cannot pull `app:missing`, and `app:1` returns to the first revision. */
export const templatePatch: Arbitrary<object> = fc.constantFrom<object>(
  ...['app:1', 'app:2', 'app:3', 'app:missing'].map((image) => ({ spec: { containers: [{ name: 'main', image }] } })),
  { metadata: { annotations: NEVER_READY } },
  { metadata: { annotations: null } },
  { spec: { nodeSelector: { disk: 'ssd' } } },
)
