import { describe, expect, test } from 'vitest'
import { chainAfter, subjectAfter } from '../../../tests/diagnosis/commands.ts'
import { cluster } from '../../index.ts'
import { diagnose } from '../diagnose.ts'

const base = cluster()
base.run(`
kubectl create deployment web --image=nginx; kubectl expose deployment web --port 80
kubectl run proxy --image=nginx; kubectl run box --image=busybox -- sleep 36000
kubectl run bad --image=ngnix; kubectl run done --image=busybox --restart=Never -- true
kubectl create namespace shop; kubectl create job cart --image=busybox -n shop -- true
mkdir app empty; echo 'resources: [gone.yaml]' > app/kustomization.yaml; touch pod.yml app/service.yaml; helm create chart`)
base.advance('30s')

const causesAfter = (line) => chainAfter(base, line).map(({ cause }) => cause)

test.each([
  ['$ kubectl get pods', 'copied-prompt'],
  ['kubectl get pods –n shop', 'typographic-dash'],
  ['kubectl run x --image=“nginx”', 'typographic-quote'],
  ['kubectl logs <pod-name> -n shop', 'placeholder'],
  ['kubectl get pod <name> -o yaml', 'placeholder'],
  ['kubectl get pod <name>', 'placeholder'],
  ['kubectl get pod <名称> -o yaml', 'placeholder'],
  ['kubectl logs <your pod> -f', 'placeholder'],
  ["kubectl exec box -- sh -c 'cat /none'", 'file-not-in-container'],
  ['minikube start', 'not-modelled'],
  ['kubectl rollout', 'subcommand-required'],
  ['kubectl get pods -l app:web', 'label-selector'],
  ['kubectl get pods --field-selector app=web', 'field-selector'],
  ['kubectl get pods -o jsonpath={.items', 'jsonpath-syntax'],
  ['kubectl explain pod.spec.contaners', 'explain-field'],
  ['kubectl wait --for=ready pod/proxy', 'wait-condition'],
  ['kubectl create service clusterip x', 'service-port-required'],
  ['kubectl expose configmap kube-root-ca.crt --port 80', 'not-exposable'],
  ['kubectl scale deploy web --replicas=-1', 'negative-replicas'],
  ['kubectl create role r --resource=pods', 'role-incomplete'],
  ['kubectl create rolebinding r --role=r --serviceaccount=app', 'service-account-format'],
  ['kubectl create ingress i --rule=web', 'ingress-rule'],
  ['kubectl delete namespace default', 'protected-namespace'],
  ['kubectl exec proxy -- cat /none', 'file-not-in-container'],
  ['kubectl run t --rm -i --restart=Never --image=busybx -- ls', 'run-image-not-pulled'],
  ['kubectl set image deploy web nginx:1.27', 'set-image-pair'],
  ['kubectl set env deploy/web A', 'pair-required'],
  ['echo a )', 'shell-syntax'],
  ['echo true > a.sh; ./a.sh', 'not-executable'],
  ['get pods', 'kubectl-omitted'],
  ['kubectl pods', 'verb-omitted'],
  ['kubectl get pods -namespace shop', 'single-dash'],
  ['kubectl get pods -n', 'flag-without-value'],
  ['kubectl scale deploy web --replicas=two', 'flag-value'],
  ['kubectl run x nginx', 'flag-required'],
  ['kubectl get', 'type-required'],
  ['kubectl get pod pod/proxy', 'type-twice'],
  ['kubectl logs pod proxy', 'type-as-pod-name'],
  ['kubectl delete pod', 'name-required'],
  ['kubectl create deployment a b --image=nginx', 'too-many-names'],
  ['kubectl get pod proxy -A', 'name-with-all-namespaces'],
  ['kubectl apply pod.yml', 'file-flag-required'],
  ['kubectl create pod.yml', 'file-flag-required'],
  ['kubectl create pod x --image=nginx', 'create-pod'],
  ['kubectl run x --image=nginx --replicas=2', 'run-replicas'],
  ['kubectl run x --image=nginx --rm', 'rm-without-attach'],
  ['kubectl run x --image=Nginx:', 'image-reference'],
  ['kubectl exec proxy ls', 'exec-without-dashes'],
  ['kubectl exec proxy ls -l', 'exec-without-dashes'],
  ['kubectl exec proxy', 'exec-without-command'],
  ['kubectl exec box -- "ls -l"', 'exec-quoted-command'],
  ['kubectl port-forward proxy', 'ports-required'],
  ['kubectl expose deploy web --name other', 'expose-without-port'],
  ['kubectl scale pod proxy --replicas 2', 'not-scalable'],
  ['kubectl rollout restart pod/proxy', 'no-rollout'],
  ['kubectl rollout undo deploy/web', 'no-earlier-revision'],
  ['kubectl rollout undo deploy/web --to-revision 7', 'no-such-revision'],
  ['kubectl rollout pause deploy/web; kubectl rollout restart deploy/web', 'rollout-paused'],
  ['kubectl set image deploy/web nginx:1.27', 'set-image-pair'],
  ['kubectl label pod proxy run=x', 'label-exists'],
  ['kubectl label pod proxy a:b', 'pair-required'],
  ['kubectl label pod proxy "a=b c"', 'label-value'],
  ['kubectl taint node node-1 a=b', 'taint-format'],
  ['kubectl patch deploy web', 'patch-required'],
  ['kubectl patch deploy web -p {"spec":{"replicas":2}}', 'patch-syntax'],
  [`kubectl patch deploy web -p '[{"op":"remove","path":"/spec/x"}]'`, 'patch-is-list'],
  [`kubectl patch deploy web --type json -p '[{"op":"remove","path":"/spec/x"}]'`, 'patch-not-applicable'],
  [`kubectl patch deploy web -p '{"spec":{"replicas":"2"}}'`, 'patch-value-type'],
  ['kubectl get svc web -o yaml | kubectl apply -n shop -f -', 'namespace-mismatch'],
  ['kubectl apply -f pod.yml', 'no-objects-in-file'],
  ['kubectl apply -f empty', 'no-manifests-in-folder'],
  ['kubectl apply -k .', 'no-kustomization'],
  ['kubectl apply -f app', 'kustomization-as-manifest'],
  ['echo "resource: [a]" > app/kustomization.yaml; kubectl apply -k app', 'kustomize-field'],
  ['helm install chart', 'helm-arguments'],
  ['helm install x other/chart', 'helm-repository'],
  ['helm install x ./empty', 'helm-not-a-chart'],
  ['helm upgrade x ./chart', 'helm-not-installed'],
  ['helm install x ./chart; helm install x ./chart', 'helm-name-in-use'],
  ['echo "{{ .Values.a.b }}" > chart/templates/a.yaml; helm template chart', 'helm-nil-value'],
  ['echo "{{ nothing }}" > chart/templates/a.yaml; helm template chart', 'helm-template'],
  ['echo "a: b: c" > chart/templates/a.yaml; helm template chart', 'helm-invalid-yaml'],
  ['kubectl exec box -- nslookup web', 'lookup-search-domains'],
  ['kubectl exec box -- nslookup web.default', 'lookup-partial-name'],
])('%s: %s', (line, misuse) => expect(causesAfter(line)).toMatchObject([{ type: 'command-misuse', misuse }]))

test.each([
  ['kubctl get pods', { what: 'program', similar: 'kubectl' }],
  ['kubectl gte pods', { what: 'subcommand', similar: 'get' }],
  ['kubectl Get pods', { what: 'subcommand', similar: 'get' }],
  ['ssh node1', { kind: 'Node', near: { name: 'node-1' } }],
  ['EDITOR="sed -i s/Always/Never/" kubectl edit pod proxy', { type: 'field-immutable' }],
  [
    'kubectl get cm kube-root-ca.crt -n shop -o yaml | sed s/kube-root-ca.crt/c/ > c.yaml; kubectl delete -f c.yaml',
    { name: 'c', namespace: 'shop' },
  ],
  ['kubectl run t --rm -i --restart=Never --image=busybox -- curl web', { program: 'curl', image: 'busybox' }],
  ['kubectl list pods', { what: 'subcommand', similar: 'get' }],
  ['kubectl rollout stats deploy/web', { what: 'subcommand', similar: 'status' }],
  ['kubectl create deploymnt x --image=nginx', { what: 'subcommand', similar: 'deployment' }],
  ['kubectl create secret x --from-literal=a=b', { choices: expect.arrayContaining(['generic']) }],
  ['helm instal x', { what: 'subcommand', similar: 'install' }],
  ['kubectl get pods --namspace shop', { what: 'flag', similar: '--namespace' }],
  ['kubectl get pods -z', { what: 'flag', typed: '-z' }],
  ['kubectl get pdos', { what: 'resource-type', similar: 'pods' }],
  ['kubectl get pdos | head -1', { what: 'resource-type', similar: 'pods' }],
  ['kubectl get pods -o yml', { what: 'output-format', similar: 'yaml' }],
  ['kubectl logs proxy -c app', { what: 'container', choices: ['proxy'] }],
  ['kubectl set image deploy/web web=nginx:1.27', { what: 'container', choices: ['nginx'] }],
  ['kubectl config use-context other', { what: 'context', choices: [expect.any(String)] }],
  ['kubectl port-forward svc/web 8080:81', { what: 'service-port', choices: ['80'] }],
  ['kubectl wait --for=condition=Ready deploy/web --timeout=2s', { what: 'condition', owner: 'Deployment' }],
  ['helm install shop ./chart; helm status shpo', { what: 'release', similar: 'shop' }],
  ['helm -n shop status x', { what: 'release', typed: 'x', owner: 'shop' }],
  ['helm status --namespace=shop x', { what: 'release', typed: 'x', owner: 'shop' }],
  ['kubectl describe proxy', { type: 'command-type-omitted', kind: 'Pod' }],
  ['kubectl apply -f pod.yaml', { type: 'command-file-missing', similar: 'pod.yml' }],
  ['kubectl apply -f service.yaml', { type: 'command-file-missing', similar: 'app/service.yaml' }],
  ['kubectl apply -k app', { type: 'command-file-missing', path: '/home/learner/app/gone.yaml' }],
  ['cd ap', { type: 'command-file-missing', similar: 'app' }],
  ['kubectl get job cart', { near: { type: 'other-namespace', namespace: 'shop' } }],
  ['kubectl logs web', { near: { type: 'other-kind', kind: 'Deployment' } }],
  [
    'kubectl get pod porxy && kubectl get pods -n shop',
    { namespace: 'default', near: { type: 'similar-name', name: 'proxy' } },
  ],
  ['kubectl logs web-5d8f7c9b6d-x2x2x', { near: { type: 'replaced', owner: 'web' } }],
  ['kubectl get jobs', { type: 'command-list-elsewhere', others: ['shop'] }],
  ['kubectl get pods -n shpo', { type: 'namespace-not-found', similar: 'shop' }],
  ['kubectl get pods -l app=wbe', { type: 'command-selector-matches-nothing' }],
  ['kubectl exec done -- ls', { type: 'command-pod-finished' }],
  ['kubectl logs proxy --previous', { type: 'command-no-previous-container' }],
  ['kubectl exec box -- bash', { type: 'command-program-not-in-image', program: 'bash', image: 'busybox' }],
  ['kubectl exec box -- sh -c "curl web"', { type: 'command-program-not-in-image', program: 'curl' }],
  ['kubectl drain $(kubectl get pod box -o jsonpath={.spec.nodeName})', { obstacles: ['no-controller'] }],
  ['kubectl top pods', { type: 'command-no-metrics', state: 'not-installed' }],
  ['KUBECONFIG=/none kubectl get pods', { type: 'command-no-kubeconfig' }],
  ['kubectl get pods -s https://localhost:1', { type: 'command-server-unreachable', server: 'localhost:1' }],
  [`kubectl patch deploy web -p '{"spec":{"replica":2}}'`, { type: 'field-not-in-schema', path: 'spec.replica' }],
])('%s', (line, cause) => expect(causesAfter(line)).toMatchObject([cause]))

describe('follows', () => {
  const badPod = { type: 'object', object: { resource: 'pods', kind: 'Pod', namespace: 'default', name: 'bad' } }

  test.each([
    'kubectl logs bad',
    'kubectl exec bad -- ls',
    'kubectl port-forward pod/bad 8080:80',
    'kubectl wait --for=condition=Ready pod/bad --timeout=1s',
    'kubectl create deployment other --image=ngnix; sleep 20; kubectl rollout status deploy/other --timeout=1s',
  ])('the object of %s', (line) => {
    const causes = causesAfter(line)
    expect(causes.length).toBeGreaterThan(1)
    expect(causes.at(-1).type).toBe(diagnose(base.world(), badPod)[0].at(-1).cause.type)
  })

  const MISSPELT = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    imag: nginx'

  test.each([
    `kubectl apply -f - <<EOF\n${MISSPELT}\nEOF`,
    `cat <<EOF | kubectl create -f -\n${MISSPELT}\nEOF`,
    `echo '${MISSPELT}' > empty/a.yaml; kubectl apply -f empty/`,
  ])('the manifest %#', (line) => expect(causesAfter(line)).toMatchObject([{ type: 'manifest-mistake', line: 8 }]))

  test('the Pod whose log is empty because it has no node', () => {
    const run = `kubectl run x --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'; sleep 5`
    const chain = chainAfter(base, run, 'kubectl logs x')
    expect(chain[0].cause.type).toBe('command-needs-running-pod')
    expect(chain.at(-1).field).toContain('nodeSelector')
  })

  const fromBox = { resource: 'pods', kind: 'Pod', namespace: 'default', name: 'box' }

  test.each([
    ['curl web', { url: 'http://web' }],
    ['curl -s -m 2 -o /dev/null localhost:8080', { url: 'http://localhost:8080' }],
    ['kubectl exec box -- wget -qO- -T 2 web:81', { url: 'http://web:81', from: fromBox }],
    ['kubectl exec box -- sh -c "nc -z -w 2 web 81"', { url: 'tcp://web:81', from: fromBox }],
    ['kubectl exec box -- nslookup wbe', { url: 'tcp://wbe:80', from: fromBox }],
    ['kubectl exec proxy -- curl -s web/none', { url: 'http://web/none', from: { ...fromBox, name: 'proxy' } }],
    ['ssh node-1 curl -sS web', { url: 'http://web', from: { resource: 'nodes', kind: 'Node', name: 'node-1' } }],
    [
      'kubectl run t -n shop --rm -i --restart=Never --image=busybox -- wget -qO- web',
      { url: 'http://web', from: { ...fromBox, namespace: 'shop', name: 't' } },
    ],
  ])('the request of %s', (line, request) => {
    const it = base.fork()
    it.run(line)
    const [expected] = diagnose(it.world(), { type: 'request', ...request })
    expect(expected.at(-1).cause.type).not.toBe('unknown')
    expect(causesAfter(line)).toEqual(expected.map(({ cause }) => cause))
  })

  test('the control plane that does not answer', () => {
    const stop = 'ssh control-plane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp; sleep 60'
    const chain = chainAfter(cluster({ controlPlanes: 1 }), stop, 'kubectl get pods')
    expect(chain[0].cause.type).toBe('command-server-unreachable')
    expect(JSON.stringify(chain.at(-1).cause)).toContain('kube-apiserver')
  })

  test('the budget that blocks a drain', () => {
    const budget = 'kubectl create pdb web --selector app=web --min-available 1; sleep 3'
    const drain = 'kubectl drain $(kubectl get pod -l app=web -o jsonpath={..nodeName}) --force --timeout 8s'
    expect(chainAfter(base, budget, drain)[0].cause).toMatchObject({ type: 'command-eviction-refused', budget: 'web' })
  })
})

describe('has nothing to explain', () => {
  test.each([
    'kubectl get pods',
    'kubectl get ingress',
    'kubectl get pods | grep nothing',
    'kubectl describe pod bad',
    'echo "error: unknown flag: --x"',
    'kubectl exec box -- wget -qO- web',
  ])('after %s', (line) => {
    const it = base.fork()
    const subject = subjectAfter(it, line)
    expect(diagnose(it.world(), subject)).toEqual([])
  })

  test('after Ctrl-C', () =>
    expect(diagnose(base.world(), { ...subjectAfter(base.fork(), 'kubectl logs bad'), exitCode: 130 })).toEqual([]))
})

test.each(['kubectl get jobs', 'kubectl exec proxy -- curl -s web/none'])('%s succeeds and is explained', (line) => {
  const it = base.fork()
  const subject = subjectAfter(it, line)
  expect(subject.exitCode).toBe(0)
  expect(diagnose(it.world(), subject)[0].at(-1).cause.type).not.toBe('unknown')
})

test('says that it cannot tell', () => expect(causesAfter('kubectl exec box -- false')).toEqual([{ type: 'unknown' }]))

test.each([
  [`kubectl exec box -- sh -c 'echo "error: unknown flag: --x"; echo "Error: Unauthorized"; exit 1'`, 'unknown'],
  ['kubectl create configmap kube-root-ca.crt --from-literal=a=“b”', 'already-exists'],
  ['kubectl create configmap c --from-literal=a=“b” --bogus', 'command-unknown-choice'],
  ['kubectl get pod nope # as in <pod-name>', 'command-object-missing'],
  ['touch in; cat <in> out; kubectl get pod nope', 'command-object-missing'],
])('is not misled by %s', (line, type) => expect(causesAfter(line)).toMatchObject([{ type }]))

test('says when the obstacle is gone', () => {
  const it = base.fork()
  const subject = subjectAfter(it, 'kubectl get configmap late')
  it.run('kubectl create configmap late')
  expect(diagnose(it.world(), subject)[0][0].cause.type).toBe('command-obstacle-gone')
})

test.each([
  ['kubectl exec -it box -- sh', 'curl web', 'The container of the image `busybox` has no program `curl`'],
  ['kubectl exec -it box -- sh', 'cat /etc/hostz', 'but there is `/etc/hosts`'],
  ['kubectl exec -it box -- sh', 'wget -qO- web:81', 'Service `web` has no port 81'],
  ['kubectl exec -it box -- sh', 'nslookup <service>', '`<service>` is a placeholder'],
  ['kubectl exec -it box -- sh', 'nc <service> 80', '`<service>` is a placeholder'],
  ['ssh node-1', 'kubectl get pods', 'kubectl finds no kubeconfig'],
  ['ssh node-1', 'crictl logs <id>', '`<id>` is a placeholder'],
  ['ssh node-1', 'systemclt status kubelet', 'This shell has no command `systemclt`'],
])('inside %s: %s', (session, line, statement) => {
  const it = base.fork()
  it.run(session)
  it.run(line)
  expect(it.run('why').out.replace(/\s+/g, ' ')).toContain(statement)
})
