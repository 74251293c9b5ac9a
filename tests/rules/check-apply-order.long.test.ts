/** `kubefold check` applies an object after those that admission looks up for it, whatever their order in the files. */
import { describe, expect, test } from 'vitest'
import { check } from '../../engine/index.ts'
import { manifestFile, revisions } from './check-fixtures.ts'
import { object, pod } from './fixtures.ts'

const NO_LINTS = { lints: { all: false } }

const SETTINGS = object('v1', 'ConfigMap', 'settings')

const ARGO_CD = object('argoproj.io/v1alpha1', 'Application', 'app', {
  metadata: { namespace: 'argocd' },
  spec: {
    project: 'default',
    source: { repoURL: 'https://example.com/app.git', path: 'app' },
    destination: { server: 'https://kubernetes.default.svc', namespace: 'default' },
  },
})

/** The files of a repository from which Argo CD deploys the objects. */
const repository = (root, objects) => [
  [`${root}/.git/HEAD`, 'ref: refs/heads/main'],
  [`${root}/clusters/prod/app.yaml`, manifestFile([ARGO_CD])],
  [`${root}/app/app.yaml`, manifestFile(objects)],
]

/** The tools that apply a change, and its findings. */
function upgrade(input) {
  const { findings, applications } = check(input, { base: 'old', ...NO_LINTS })
  const changes = applications.map(({ change }) => change).filter(({ status }) => status === 'changed')
  return { tools: changes.map(({ tool }) => tool), findings }
}

describe.each([
  ['ServiceAccount', { serviceAccountName: 'needed' }, object('v1', 'ServiceAccount', 'needed')],
  [
    'PriorityClass',
    { priorityClassName: 'needed' },
    object('scheduling.k8s.io/v1', 'PriorityClass', 'needed', { value: 10 }),
  ],
  [
    'RuntimeClass',
    { runtimeClassName: 'needed' },
    object('node.k8s.io/v1', 'RuntimeClass', 'needed', { handler: 'runc' }),
  ],
])('a Pod that comes before its %s', (_, reference, needed) => {
  const objects = [pod('p', reference), needed, SETTINGS]

  test('is admitted in an installation', () => {
    expect(check(objects, { static: true, ...NO_LINTS }).findings).toEqual([])
  })

  test('is admitted in a change that kubectl applies', () => {
    expect(upgrade(revisions([SETTINGS], objects))).toEqual({ tools: ['kubectl'], findings: [] })
  })

  test('is admitted in a change that Argo CD applies', () => {
    const files = Object.fromEntries([...repository('old', [SETTINGS]), ...repository('new', objects)])
    expect(upgrade({ files, paths: ['new'] })).toEqual({ tools: ['Argo CD'], findings: [] })
  })
})

test('a LimitRange applies to a Pod that comes before it, in an installation and in a change', () => {
  const limits = [{ type: 'Container', max: { cpu: '1' } }]
  const large = pod('p', { container: { resources: { limits: { cpu: '2' } } } })
  const objects = [large, object('v1', 'LimitRange', 'small', { spec: { limits } }), SETTINGS]
  const rejection = { object: 'Pod default/p', message: expect.stringContaining('maximum cpu usage') }
  expect(check(objects, NO_LINTS).findings).toMatchObject([rejection])
  expect(upgrade(revisions([SETTINGS], objects)).findings).toMatchObject([rejection])
})
