import { describe, expect, test } from 'vitest'

import { ago } from '../../../../../tests/diagnosis/observed-objects.ts'
import { crashed, diagnosed, IMAGE, object, running, waiting } from '../../../../../tests/diagnosis/real-pod.ts'

describe('pulls', () => {
  const PULL = `failed to pull and unpack image "${IMAGE}": `
  const SOURCE = `initializing source docker://${IMAGE}: `
  const MANIFEST = `${SOURCE}reading manifest 2 in registry.example/shop/web: `
  const DAEMON = 'Error response from daemon: '
  const RESOLVE = `${PULL}failed to resolve reference "${IMAGE}": `
  const HEAD = `${RESOLVE}failed to do request: Head "https://registry.example/v2/shop/web/manifests/2": `
  const TOKEN = (kind) => `${RESOLVE}failed to authorize: failed to fetch ${kind} token: unexpected status: `
  const DENIED = `${RESOLVE}pull access denied, repository does not exist or may require authorization: `
  const pull = (message, rest = {}) => diagnosed({ status: waiting('ErrImagePull', message), ...rest })
  const withSecret = (type) => ({
    spec: { imagePullSecrets: [{ name: 'login' }] },
    others: type ? [object('Secret', 'login', { type })] : [],
  })

  test.each([
    [`${RESOLVE}${IMAGE}: not found`, 'image-not-in-registry'],
    [`${RESOLVE}registry.example/shop/web@sha256:${'0a'.repeat(32)}: not found`, 'image-not-in-registry'],
    [`[${RESOLVE}${IMAGE}: not found, ${TOKEN('anonymous')}401 Unauthorized]`, 'image-not-in-registry'],
    ['reading manifest 2 in registry.example/shop/web: manifest unknown', 'image-not-in-registry'],
    [`${DENIED}server message: insufficient_scope: authorization failed`, 'image-access-denied'],
    [`${DENIED}authorization failed: no basic auth credentials`, 'image-needs-credentials'],
    [`${TOKEN('anonymous')}403 Forbidden`, 'image-access-denied'],
    [`${TOKEN('oauth')}401 Unauthorized`, 'image-access-denied'],
    [
      '(Mirrors also failed: [mirror.example/web:2: manifest unknown]): web:2: unauthorized: access denied',
      'image-access-denied',
    ],
    [`${RESOLVE}unexpected status: 503 Service Unavailable`, 'image-registry-down'],
    ['no match for platform in manifest: not found', 'image-for-other-platform'],
    [`${RESOLVE}unexpected status: 429 Too Many Requests`, 'rate-limit'],
    [`${HEAD}tls: failed to verify certificate: x509: certificate signed by unknown authority`, 'certificate'],
    [`${HEAD}http: server gave HTTP response to HTTPS client`, 'plain-http'],
    [`${HEAD}dial tcp: lookup registry.example on 10.0.0.2:53: no such host`, 'unknown-host'],
    [`${HEAD}dial tcp: lookup registry.example on 10.0.0.2:53: read udp 10.0.0.3:4000: i/o timeout`, 'dns'],
    [`${HEAD}dial tcp 10.0.0.9:443: i/o timeout`, 'timeout'],
    [`${HEAD}dial tcp 10.0.0.9:443: connect: connection refused`, 'refused'],
    ['failed to extract layer: write /var/lib/containerd/x: no space left on device', 'disk-full'],
    ['media type "x" is no longer supported since containerd v2.1', 'schema-1'],
    ['short name mode is enforcing, but image name web:2 returns ambiguous list', 'short-name'],
    ['failed to copy: could not fetch content descriptor from remote: not found', 'reported'],
    ['pull QPS exceeded', 'throttled'],
    [`Back-off pulling image "${IMAGE}": ErrImagePull: pull QPS exceeded`, 'throttled'],
    // containerd
    [`${PULL}failed to copy: read tcp 10.0.0.3:38070->10.0.0.9:443: read: connection reset by peer`, 'interrupted'],
    [`${HEAD}EOF`, 'interrupted'],
    [`rpc error: code = Canceled desc = ${PULL}context canceled`, 'too-slow'],
    [`${PULL}failed to extract layer sha256:140b: operation not permitted: unknown`, 'unpack'],
    [
      `${PULL}failed to extract layer sha256:140b: mount callback failed on /tmp/m: permission denied: unknown`,
      'unpack',
    ],
    [`${PULL}mkdir /var/lib/containerd/x: permission denied: unknown`, 'reported'],
    [`${PULL}image verifier bindir blocked pull of ${IMAGE} with digest sha256:140b for reason: unsigned`, 'signature'],
    [`${RESOLVE}error getting credentials: exec: "helper": not found`, 'reported'],
    // CRI-O
    [`${MANIFEST}too many requests to registry`, 'rate-limit'],
    [`${MANIFEST}StatusCode: 403, ""`, 'image-access-denied'],
    [`${MANIFEST}unauthorized: access to the requested resource is not authorized`, 'image-access-denied'],
    [`${SOURCE}unexpected http code: 500 (Internal Server Error), URL: https://quay.io/v2/auth`, 'image-registry-down'],
    ['writing blob: storing blob to file "/var/tmp/storage987555834/2": unexpected EOF', 'interrupted'],
    ['writing blob: adding layer with blob "sha256:bccd": Error processing tar file(exit status 1)', 'unpack'],
    [
      `image pull failed for ${IMAGE} because the registry is unavailable: dial tcp 10.0.0.9:443: connect: connection refused`,
      'refused',
    ],
    [`image pull failed for ${IMAGE} because the registry is unavailable.`, 'image-registry-down'],
    // Docker Engine, with the answers of Harbor, ECR, GHCR, Artifact Registry and ACR
    ['rpc error: code = Unknown desc = context deadline exceeded', 'too-slow'],
    [`${DAEMON}unknown: artifact shop/web:2 not found`, 'image-not-in-registry'],
    [`${DAEMON}toomanyrequests: Rate exceeded`, 'rate-limit'],
    [`${DAEMON}Head "https://ghcr.io/v2/shop/web/manifests/2": denied: denied`, 'image-access-denied'],
    [
      `${DAEMON}denied: Permission "artifactregistry.repositories.downloadArtifacts" denied on resource "projects/shop" (or it may not exist)`,
      'image-access-denied',
    ],
    [
      `${DAEMON}Get https://shop.azurecr.io/v2/web/manifests/2: unauthorized: authentication required`,
      'image-access-denied',
    ],
  ])('%s', (message, expected) => {
    const root = pull(message)
    expect(root.problem ?? root.type).toBe(expected)
  })

  test('a rejected signature has a reason of its own', () => {
    const message = `image pull failed for ${IMAGE} because the signature validation failed: Source image rejected: A signature was required, but no signature exists`
    expect(diagnosed({ status: waiting('SignatureValidationFailed', message) }).problem).toBe('signature')
  })

  test('the message decides, and not the images that kubefold knows', () => {
    const on = (image, message) => pull(message, { container: { image } })
    expect(on('someone/web:2', `${RESOLVE}web:2: not found`).type).toBe('image-tag-not-found')
    expect(on('ngnix', DENIED)).toMatchObject({ type: 'image-not-found', field: 'spec.containers.0.image' })
  })

  test.each([
    [undefined, 'referenced-object-missing'],
    ['Opaque', 'image-pull-secret-wrong-type'],
    ['kubernetes.io/dockerconfigjson', 'image-credentials-rejected'],
  ])('a pull Secret of the type %s', (type, expected) =>
    expect(pull(`${TOKEN('oauth')}401 Unauthorized`, withSecret(type)).type).toBe(expected),
  )

  test('a pull Secret is not called rejected if the runtime has not sent it', () =>
    expect(pull(`${TOKEN('anonymous')}401 Unauthorized`, withSecret('kubernetes.io/dockerconfigjson'))).toMatchObject({
      type: 'image-access-denied',
      isAnonymous: true,
    }))

  test('a wrong password in a pull Secret is called rejected', () =>
    expect(
      pull(
        `${SOURCE}unable to retrieve auth token: invalid username/password: unauthorized: incorrect username or password`,
        withSecret('kubernetes.io/dockerconfigjson'),
      ).type,
    ).toBe('image-credentials-rejected'))

  test('a missing repository is told from a missing tag', () => {
    expect(pull(`${MANIFEST}name unknown: repository name not known to registry`).lacksRepository).toBe(true)
    expect(pull(`${MANIFEST}manifest unknown`).lacksRepository).toBe(false)
  })

  test('a back-off without its error asks for the Events', () =>
    expect(
      diagnosed({ status: waiting('ImagePullBackOff', `Back-off pulling image "${IMAGE}"`), unread: ['events'] }),
    ).toMatchObject({ type: 'reported', lookup: { resource: 'events' } }))

  test('the error in the status counts, and not that of an earlier Event', () => {
    const events = [['Failed', `Failed to pull image "${IMAGE}": 429 Too Many Requests`]]
    const message = `Back-off pulling image "${IMAGE}": ErrImagePull: ${HEAD}dial tcp 10.0.0.9:443: i/o timeout`
    expect(diagnosed({ status: waiting('ImagePullBackOff', message), events }).problem).toBe('timeout')
  })

  test('a pull Secret that was not read is not called missing', () =>
    expect(pull(DENIED, { ...withSecret(undefined), unread: ['secrets'] })).toMatchObject({
      type: 'image-access-denied',
      lookup: { resource: 'secrets' },
    }))

  test.each([
    ['429 Too Many Requests', { problem: 'rate-limit' }],
    ['something new', { type: 'reported', message: expect.stringContaining('something new') }],
  ])('during a back-off, the Event tells of %s', (error, expected) => {
    const events = [
      ['Failed', `Failed to pull image "${IMAGE}": ${error}`],
      ['Failed', 'Error: ImagePullBackOff'],
    ]
    expect(
      diagnosed({ status: waiting('ImagePullBackOff', `Back-off pulling image "${IMAGE}"`), events }),
    ).toMatchObject(expected)
  })
})

describe('probes', () => {
  const HTTP = { httpGet: { path: '/ready', port: 8080 } }
  const EXEC = { exec: { command: ['check'] } }
  const GRPC = { grpc: { port: 8080 } }
  const GET = 'Get "http://10.0.0.5:8080/ready": '
  const REFUSED = `${GET}dial tcp 10.0.0.5:8080: connect: connection refused`
  const NOT_FOUND = 'HTTP probe failed with statuscode: 404'
  const probed = (probe, output, seconds = 200, count = 5) =>
    diagnosed({
      container: { readinessProbe: probe, ports: [{ containerPort: 80 }] },
      status: running(seconds),
      events: [['Unhealthy', `Readiness probe failed: ${output}`, count]],
    })

  test.each([
    [HTTP, REFUSED, 'probe-cannot-connect'],
    [HTTP, NOT_FOUND, 'probe-path-not-found'],
    [HTTP, `${GET}net/http: request canceled (Client.Timeout exceeded while awaiting headers)`, 'probe-times-out'],
    [HTTP, `${GET}malformed HTTP response "\\x15\\x03\\x01"`, 'probe-wrong-scheme'],
    [HTTP, `${GET}EOF`, 'reported'],
    [EXEC, 'command "check" timed out', 'probe-times-out'],
    [EXEC, 'command timed out: "check" timed out after 1s', 'probe-times-out'],
    [EXEC, 'dial tcp 10.0.0.7:5432: i/o timeout', 'probe-command-fails'],
    [EXEC, 'executable file `check` not found in $PATH', 'probe-command-not-found'],
    [
      GRPC,
      'timeout: failed to connect service "10.0.0.5:8080" within 1s: context deadline exceeded',
      'probe-cannot-connect',
    ],
    [GRPC, 'timeout: health rpc did not complete within 1s', 'probe-times-out'],
    [GRPC, 'service unhealthy (responded with "NOT_SERVING")', 'probe-not-serving'],
    [
      GRPC,
      'error: health rpc probe failed: rpc error: code = NotFound desc = unknown service',
      'probe-lacks-grpc-health',
    ],
  ])('%j: %s', (probe, output, expected) => expect(probed(probe, output).type).toBe(expected))

  test('a probe that came too late for its container does not explain a failure', () => {
    const events = [
      ['Unhealthy', 'Readiness probe failed: command timed out'],
      ['Unhealthy', 'Readiness probe failed: the container `3f2a` is not running'],
    ]
    expect(diagnosed({ container: { readinessProbe: EXEC }, status: running(200), events }).type).toBe(
      'probe-times-out',
    )
  })

  test('a refusal names the declared ports', () =>
    expect(probed(HTTP, REFUSED).statement).toContain('declares only port `80`'))

  test.each([REFUSED, NOT_FOUND, `${GET}EOF`])('one failure at the start is no alarm: %s', (output) =>
    expect(probed(HTTP, output, 25, 1)).toBeUndefined(),
  )

  test.each([
    ['a refusal within the first minute', HTTP, REFUSED, 59, undefined],
    ['a refusal after it', HTTP, REFUSED, 60, 'probe-cannot-connect'],
    [
      'a refusal within the time that the probe allows',
      { ...HTTP, initialDelaySeconds: 10, periodSeconds: 10, failureThreshold: 30 },
      REFUSED,
      200,
      undefined,
    ],
    ['a 404 while the application loads', HTTP, NOT_FOUND, 19, undefined],
    ['a 404 after that', HTTP, NOT_FOUND, 20, 'probe-path-not-found'],
    ['a 503 within the first minute', HTTP, 'HTTP probe failed with statuscode: 503', 30, undefined],
    ['a missing command at once', EXEC, 'executable file `check` not found in $PATH', 5, 'probe-command-not-found'],
  ])('a repeated failure at the start: %s', (_, probe, output, seconds, expected) =>
    expect(probed(probe, output, seconds, 3)?.type).toBe(expected),
  )

  test('a slow start is no alarm until the readiness probe has failed repeatedly', () => {
    const container = { startupProbe: { ...HTTP, periodSeconds: 10, failureThreshold: 60 }, readinessProbe: HTTP }
    const failing = (probe, count) =>
      diagnosed({
        container,
        status: { ...running(200), started: probe !== 'Startup' },
        events: [['Unhealthy', `${probe} probe failed: ${REFUSED}`, count]],
      })?.type
    expect(failing('Startup', 20)).toBeUndefined()
    expect(failing('Readiness', 2)).toBeUndefined()
    expect(failing('Readiness', 3)).toBe('probe-cannot-connect')
  })

  test('a liveness probe that cannot run is a problem of a ready container, unless it failed in an earlier run', () => {
    const events = [['Unhealthy', 'Liveness probe errored: executable file `check` not found in $PATH']]
    const runningFor = (seconds) =>
      diagnosed({ container: { livenessProbe: EXEC }, status: { ...running(seconds), ready: true }, events })
    expect(runningFor(5).type).toBe('probe-command-not-found')
    expect(runningFor(4)).toBeUndefined()
  })

  test('one failure of a ready container is no alarm', () => {
    const events = [['Unhealthy', `Liveness probe failed: ${NOT_FOUND}`, 1]]
    const container = { livenessProbe: { ...HTTP, periodSeconds: 10 } }
    expect(diagnosed({ container, status: { ...running(200), ready: true }, events })).toBeUndefined()
  })

  test.each([
    [NOT_FOUND, { type: 'probe-path-not-found' }],
    [`${GET}EOF`, { type: 'reported', message: expect.stringContaining('EOF') }],
  ])('the commonest failure explains restarts: %s', (output, expected) => {
    const events = [
      ['Unhealthy', `Liveness probe failed: ${output}`, 9],
      ['Killing', 'Container web failed liveness probe, will be restarted'],
      ['Unhealthy', `Liveness probe failed: ${REFUSED}`, 2],
    ]
    expect(diagnosed({ container: { livenessProbe: HTTP }, status: crashed({ exitCode: 137 }), events })).toMatchObject(
      expected,
    )
  })
})

describe('starts and exits', () => {
  const startError = (message) => crashed({ reason: 'StartError', exitCode: 128, message })
  const notCreated = (message) => waiting('CreateContainerError', `container create failed: ${message}`)

  test.each([
    [
      startError('error during container init: exec: "serve": executable file not found in $PATH'),
      'container-command-not-found',
    ],
    [notCreated('msg="runc create failed: exec: \\"/serve\\": permission denied"'), 'container-command-not-executable'],
    [
      notCreated('executable file `serve` not found in $PATH: No such file or directory'),
      'container-command-not-found',
    ],
    [notCreated('open executable: Permission denied'), 'container-command-not-executable'],
    [notCreated('the path `/srv` is not a regular file: Operation not permitted'), 'container-command-not-executable'],
    [notCreated('context deadline exceeded'), 'reported'],
    [startError('something new'), 'reported'],
    [crashed({ message: 'exec /serve: exec format error\n' }), 'container-exec-format'],
    [crashed({ message: 'exec /serve: no such file or directory\n' }), 'container-interpreter-missing'],
    [crashed({ reason: 'OOMKilled', exitCode: 137 }), 'container-exceeds-memory-limit'],
    [crashed({ reason: 'Completed', exitCode: 0 }), 'container-has-nothing-to-do'],
    [
      waiting('CreateContainerConfigError', 'container has runAsNonRoot and image will run as root'),
      'container-runs-as-root',
    ],
  ])('%j', (status, expected) => {
    const container = { command: ['serve'], resources: { limits: { memory: '64Mi' } } }
    expect(diagnosed({ container, status }).type).toBe(expected)
  })

  test('a program that has printed more than an exec format error has started', () =>
    expect(
      diagnosed({ status: crashed(), log: 'exec /plugin: exec format error\nexec /plugin: exec format error' }).type,
    ).toBe('container-crashes'))

  test('the termination message is quoted', () =>
    expect(diagnosed({ status: crashed({ message: 'bad licence' }) }).statement).toContain('`bad licence`'))

  test('a subPath that is no key', () =>
    expect(
      diagnosed({
        container: { volumeMounts: [{ name: 'conf', mountPath: '/etc/web.conf', subPath: 'web.cnf' }] },
        spec: { volumes: [{ name: 'conf', configMap: { name: 'conf' } }] },
        others: [object('ConfigMap', 'conf', { data: { 'web.conf': '' } })],
        status: startError('error mounting "/var/lib/x" to rootfs at "/etc/web.conf": mount: not a directory: unknown'),
      }).type,
    ).toBe('app-sub-path-not-a-key'))
})

describe('set-up', () => {
  const MOUNT = 'MountVolume.SetUp failed for volume "data" : '
  const CACHE = ['FailedMount', `${MOUNT}failed to sync configmap cache: timed out waiting for the condition`]
  const NETWORK = [
    'FailedCreatePodSandBox',
    'failed to setup network for sandbox "1": plugin type="bridge" failed (add)',
  ]
  const setUp = (events, rest = {}) =>
    diagnosed({
      container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
      spec: { volumes: [{ name: 'data', hostPath: { path: '/data', type: 'Directory' } }] },
      ...{ status: waiting('ContainerCreating'), hasSandbox: false, events, ...rest },
    })

  test.each([
    ['FailedMount', `${MOUNT}hostPath type check failed: /data is not a directory`, 'host-path-type'],
    ['FailedMount', `${MOUNT}open /srv/app/settings: no such file or directory`, 'host-path-type'],
    ['FailedMount', `${MOUNT}open /etc/hostname/settings: not a directory`, 'host-path-type'],
    ['FailedMount', `${MOUNT}mkdir /etc/hostname: not a directory`, 'host-path-type'],
    [
      'FailedMount',
      `${MOUNT}open /var/lib/kubelet/pods/1/volumes/kubernetes.io~secret/data/key: no such file or directory`,
      undefined,
    ],
    [
      'FailedMount',
      `${MOUNT}mount failed: exit status 32\nOutput: mount.nfs: access denied by server`,
      'nfs-access-denied',
    ],
    [
      'FailedMount',
      `${MOUNT}driver name disk.example not found in the list of registered CSI drivers`,
      'csi-driver-missing',
    ],
    ['FailedCreatePodSandBox', `${NETWORK[1]}: no IP addresses available in range set`, 'no-addresses'],
    ['FailedCreatePodSandBox', 'no runtime for "other" is configured', 'runtime-handler'],
    [...NETWORK, 'network-plugin'],
    [
      'FailedMount',
      `${MOUNT}mount failed: exit status 32\nOutput: mount.nfs: Network is unreachable`,
      'nfs-unreachable',
    ],
    [
      'FailedMount',
      `${MOUNT}(for several filesystems (e.g. nfs, cifs) you might\n need a /sbin/mount.<type> helper program)`,
      'helper-missing',
    ],
    ['FailedCreatePodSandBox', `${NETWORK[1]}: Failed to allocate address: No available addresses`, 'no-addresses'],
    [
      'FailedCreatePodSandBox',
      `${NETWORK[1]}: AllocateIPConfig failed: not enough IPs available for 9c6a`,
      'no-addresses',
    ],
    ['FailedCreatePodSandBox', `${NETWORK[1]}: No more IPs available`, 'no-addresses'],
    [
      'FailedCreatePodSandBox',
      'failed to get sandbox image "registry.k8s.io/pause:3.10": failed to pull image',
      'sandbox-image',
    ],
    [
      'FailedCreatePodSandBox',
      'networkPlugin cni failed to set up pod "web_shop" network: exit status 2',
      'network-plugin',
    ],
    [
      'NetworkNotReady',
      'network is not ready: no CNI configuration file in /etc/cni/net.d/. Has your network provider started?',
      'network-plugin',
    ],
  ])('%s: %s', (reason, message, expected) => expect(setUp([[reason, message]]).problem).toBe(expected))

  const WRONG_TYPE = ['FailedMount', `${MOUNT}hostPath type check failed: /data is not a directory`]
  const NO_DRIVER = ['FailedMount', `${MOUNT}driver name disk.example not found in the list of registered CSI drivers`]
  const NO_HANDLER = ['FailedCreatePodSandBox', 'no runtime for "other" is configured']

  test.each([
    [WRONG_TYPE, 'host-path-type'],
    [NO_HANDLER, 'runtime-handler'],
    [NO_DRIVER, undefined],
  ])('a new Pod has a problem only if no retry can help: %j', (event, problem) =>
    expect(setUp([event], { age: 20 })?.problem).toBe(problem),
  )

  test.each([
    [WRONG_TYPE, 'spec.volumes.0.hostPath'],
    [NO_HANDLER, 'spec.runtimeClassName'],
    [NETWORK, undefined],
    [['FailedMount', 'MountVolume.SetUp failed for volume "pv-1" : mount.nfs: access denied by server'], 'spec.nfs'],
    [
      ['FailedMount', 'MountVolume.SetUp failed for volume "pv-1" : rpc error: mount.nfs: access denied by server'],
      'spec.csi',
    ],
  ])('%j is about the field %s', (event, field) => expect(setUp([event]).field).toBe(field))

  test('a missing ConfigMap is a problem at once, unless it has been created since', () => {
    const events = [['FailedMount', `${MOUNT}configmap "conf" not found`]]
    const given = { age: 20, spec: { volumes: [{ name: 'data', configMap: { name: 'conf' } }] } }
    expect(setUp(events, given).type).toBe('referenced-object-missing')
    expect(setUp(events, { ...given, others: [object('ConfigMap', 'conf')] })).toBeUndefined()
  })

  test('an unknown failure of a mount is quoted, even if its ConfigMap exists', () => {
    const given = {
      spec: { volumes: [{ name: 'data', configMap: { name: 'conf' } }] },
      others: [object('ConfigMap', 'conf')],
    }
    expect(setUp([['FailedMount', `${MOUNT}something new`]], given)).toMatchObject({
      type: 'reported',
      message: `${MOUNT}something new`,
    })
  })

  test('the quoted Event is the one with a reason', () => {
    const events = [
      ['FailedAttachVolume', 'the disk is gone'],
      ['FailedMount', 'Unable to attach or mount volumes: timed out'],
    ]
    expect(setUp(events)).toMatchObject({ type: 'reported', message: 'the disk is gone' })
  })

  test('a failure gets a minute, and one that usually passes gets three', () => {
    expect(setUp([NETWORK], { age: 59 })).toBeUndefined()
    expect(setUp([NETWORK], { age: 60 }).problem).toBe('network-plugin')
    expect(setUp([CACHE], { age: 179 })).toBeUndefined()
    expect(setUp([CACHE], { age: 180 }).type).toBe('reported')
  })

  test('an error that usually passes does not hide an earlier one', () =>
    expect(setUp([['FailedAttachVolume', 'the disk is gone'], CACHE]).message).toBe('the disk is gone'))

  test('a passing failure is no alarm', () => {
    expect(setUp([CACHE, NETWORK], { age: 20 })).toBeUndefined()
    expect(setUp([NETWORK, ['Pulling', 'Pulling image']])).toBeUndefined()
    const spec = { volumes: [{ name: 'data', configMap: { name: 'conf' } }] }
    expect(setUp([CACHE], { age: 20, spec, unread: ['configmaps'] })).toBeUndefined()
    const status = waiting('CreateContainerConfigError', 'failed to sync secret cache: timed out')
    expect(diagnosed({ status, age: 20 })).toBeUndefined()
  })
})

describe('transient errors', () => {
  const THROTTLED = waiting('ErrImagePull', 'pull QPS exceeded')
  const BACK_OFF = `Back-off pulling image "${IMAGE}"`
  const FAILED = [
    ['Failed', `Failed to pull image "${IMAGE}": pull QPS exceeded`],
    ['Failed', 'Error: ErrImagePull'],
  ]

  test.each([
    ['ErrImagePull', 'pull QPS exceeded'],
    ['ImagePullBackOff', BACK_OFF],
    ['ImagePullBackOff', `${BACK_OFF}: ErrImagePull: pull QPS exceeded`],
    ['ErrImagePull', '429 Too Many Requests - Server message: toomanyrequests: Rate exceeded'],
    ['CreateContainerConfigError', 'services have not yet been read at least once, cannot construct envvars'],
    ['CreateContainerConfigError', 'object "shop"/"conf" not registered'],
    ['CreateContainerError', 'failed to reserve container name "web_0": name "web_0" is reserved for "ee39"'],
    ['CreateContainerError', 'error reserving ctr name k8s_web_0 for id f032: name is reserved'],
  ])('%s is a problem only if it lasts: %s', (reason, message) => {
    const given = { status: waiting(reason, message), events: FAILED }
    expect(diagnosed({ ...given, age: 100 })).toBeUndefined()
    expect(diagnosed({ ...given, age: 100, hasSandbox: false, unread: ['persistentvolumeclaims'] })).toBeUndefined()
    expect(diagnosed({ ...given, age: 200 })).toBeDefined()
  })

  test('the limit of Docker Hub is a problem at once', () => {
    const status = waiting('ErrImagePull', 'toomanyrequests: You have reached your pull rate limit.')
    expect(diagnosed({ status, age: 5 }).problem).toBe('rate-limit')
  })

  test.each(['Initialized', 'Ready'])('an old Pod gets the same time after its condition %s has changed', (type) => {
    expect(diagnosed({ status: THROTTLED, age: 9000, changes: { [type]: 20 } })).toBeUndefined()
    expect(diagnosed({ status: THROTTLED, age: 9000, changes: { [type]: 200 } }).problem).toBe('throttled')
  })

  test('a throttled pull does not hide a crash', () =>
    expect(diagnosed({ status: { ...crashed(), ...THROTTLED }, age: 100 }).type).toBe('container-crashes'))

  test('a new sandbox after a restart of the node is a problem only if it keeps failing', () => {
    const status = { state: { terminated: { reason: 'Unknown', exitCode: 255, finishedAt: ago(20) } } }
    const events = [['FailedCreatePodSandBox', 'failed to setup network for sandbox "1": no such file or directory', 1]]
    const given = { status, events, age: 9000, hasSandbox: false }
    expect(diagnosed({ ...given, changes: { Ready: 20 } })).toBeUndefined()
    expect(diagnosed({ ...given, changes: { Ready: 100 } }).problem).toBe('network-plugin')
    expect(diagnosed({ ...given, events: [], changes: { Ready: 700 } }).type).toBe('reported')
  })
})

describe('logs', () => {
  const container = {
    env: [{ name: 'DB', value: 'postgres://dbb:5432' }],
    securityContext: { readOnlyRootFilesystem: true },
  }
  const others = [object('Service', 'db', { spec: { selector: { app: 'db' }, ports: [{ port: 5432 }] } })]
  const logged = (log, rest = {}) => diagnosed({ container, status: crashed(), others, log, ...rest })

  test.each([
    [
      'E0101 failed to list: pods is forbidden: User "system:serviceaccount:shop:default" cannot list resource "pods" in API group "" in the namespace "shop"',
      'rbac-no-binding',
    ],
    ['dial tcp: lookup dbb on 10.96.0.10:53: no such host', 'app-unknown-host'],
    ['java.net.UnknownHostException: dbb\n  at java.base/Socket.connect(Socket.java:1)', 'app-unknown-host'],
    ['Error: getaddrinfo ENOTFOUND api.example', 'container-crashes'],
    ['Error: connect ECONNREFUSED db:5432', 'service-selects-nothing'],
    ['Error: connect ECONNREFUSED 127.0.0.1:5432', 'app-localhost-is-own-pod'],
    ['[emerg] mkdir() "/var/cache/web" failed (30: Read-only file system)', 'app-read-only-root'],
    ['info: can not modify /etc/web.conf (read-only file system?)\n[emerg] unknown directive', 'container-crashes'],
    ["KeyError: 'API_URL'", 'app-variable-missing'],
    ["KeyError: 'DB'", 'container-crashes'],
  ])('%s', (log, expected) => expect(logged(log).type).toBe(expected))

  test('a variable from a Secret is not missing, although its value is masked', () => {
    const secret = object('Secret', 'keys', { data: { API_KEY: btoa('correct-horse') } })
    const given = { container: { envFrom: [{ secretRef: { name: 'keys' } }] }, others: [secret] }
    expect(logged("KeyError: 'API_KEY'", given).type).toBe('container-crashes')
    expect(logged("KeyError: 'API_URL'", given).type).toBe('app-variable-missing')
  })

  test('an unknown host leads to its variable', () =>
    expect(logged('getaddrinfo ENOTFOUND dbb').field).toBe('spec.containers.0.env.0'))

  test('no host is called unknown if the Services were not read', () =>
    expect(logged('getaddrinfo ENOTFOUND dbb', { unread: ['services'] })).toMatchObject({
      type: 'container-crashes',
      lookup: { resource: 'services' },
    }))
})

describe('no more is claimed than is known', () => {
  test.each([
    ['listening on :8080\nadmin listening on :8081', [7000], { otherPorts: [8081], isFromLog: true }],
    ['admin listening on 127.0.0.1:8081', [8080], { otherPorts: [] }],
    [undefined, [8080, 7000], { otherPorts: [7000], isFromLog: false }],
  ])('a 404 with the log %j and the ports %j blames the path or the port', (log, ports, probed) => {
    const found = diagnosed({
      container: {
        readinessProbe: { httpGet: { path: '/up', port: 8080 } },
        ports: ports.map((containerPort) => ({ containerPort })),
      },
      status: running(200),
      events: [['Unhealthy', 'Readiness probe failed: HTTP probe failed with statuscode: 404']],
      log,
    })
    expect(found).toMatchObject({
      probed: { port: 8080, ...probed },
      field: 'spec.containers.0.readinessProbe.httpGet',
    })
  })

  test('a missing tag does not show that the name is right', () => {
    const status = waiting('ErrImagePull', 'failed to resolve reference "docker.io/acme/web:2": acme/web:2: not found')
    const { statement, fix } = diagnosed({ container: { image: 'acme/web:2' }, status })
    expect(statement).not.toContain('name is right')
    expect(fix).toContain('another repository')
  })

  test.each([
    ['FATAL the licence has expired', /^Start from the quoted line/],
    [undefined, /^Check the command/],
  ])('the advice for a crash with the log %j', (log, advice) => {
    expect(diagnosed({ status: crashed(), log }).fix).toMatch(advice)
  })
})
