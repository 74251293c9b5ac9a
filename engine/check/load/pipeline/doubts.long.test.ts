/** A deploy command is known only if all of it is understood, and nothing that runs before it can change its files. */
import { expect, test } from 'vitest'
import { pipelineOf } from './fixtures.ts'

const HELM = 'helm upgrade --install api charts/api'
const APPLY = 'kubectl apply -f k8s'
const BUILD = 'kustomize build overlays/prod | kubectl apply -f -'

const script = (text) => ({ 'deploy.sh': text })
const workflow = (...steps) => ({
  '.github/workflows/a.yml': `jobs:\n  other: {steps: [{run: ./generate}]}\n  a:\n    steps:\n${steps.map((step) => `    - ${step}\n`).join('')}`,
})

function reasonsOf(files) {
  const deployments = pipelineOf(typeof files === 'string' ? script(files) : files).commands.filter(
    ({ isDryRun, paths }) => !isDryRun && paths.length > 0,
  )
  expect(deployments).not.toEqual([])
  return deployments.map(({ doubts = [] }) => doubts.map(({ reason }) => reason).join('; '))
}

test.each([
  `${HELM} -n shop --wait --timeout 5m --kube-context "$CONTEXT" --set tag=$TAG`,
  'helm --kube-ca-file ca.crt upgrade api charts/api',
  `${APPLY} --server-side --context "$CONTEXT"`,
  `set -eu; echo go; docker build -t a .; docker push a; helm repo add a b; git rev-parse HEAD; ${BUILD}`,
  `echo "$CONFIG" | base64 -d > ~/.kube/config; echo a > kubeconfig; echo b > "$HOME/b"; rm -f /tmp/a; ${BUILD}`,
  `sed -i s/a/b/ charts/ui/values-prod.yaml; ${APPLY}`,
  `${APPLY}; kubectl rollout status deploy/web; ./smoke-test`,
  `${APPLY} || exit 1`,
  `${APPLY} || exit`,
  `${APPLY} || { exit; }`,
  `${APPLY} && (echo done)`,
  `${APPLY} && { echo done; exit; }`,
  `note() { echo "$1"; }; ${APPLY} && note done`,
  `again() { again; }; ${APPLY} && again`,
  `${APPLY}; exit $?`,
  `${APPLY}; echo done; [ $? -ne 0 ]`,
  `${APPLY}; if true; then false; echo $?; fi`,
  `again() { again; }; ${APPLY}; again`,
  `false; echo $?; ${APPLY}`,
  `cd k8s && kubectl apply -f .`,
  `E=prod; if [ $E = prod ]; then ${APPLY}; fi`,
  `if [ -z "$TAG" ]; then TAG=1; fi; ${APPLY}`,
  'for e in dev prod; do kubectl apply -k overlays/$e; done',
  'envsubst < k8s/web.yaml | kubectl apply -f -',
  'kustomize build overlays/prod > all.yaml; kubectl apply -f all.yaml',
  { Makefile: `test:\n\tgo test\nimage:\n\tdocker build .\ndeploy: image\n\t${APPLY}` },
  workflow('uses: actions/checkout@v4', 'uses: docker/login-action@v3', `{run: ${APPLY}, shell: bash}`),
  workflow(`{run: ${APPLY}, if: github.ref == 'refs/heads/main'}`),
  { ...script(`if [ "$1" = prod ]; then ${APPLY}; fi`), ...workflow('run: ./deploy.sh prod') },
  { '.gitlab-ci.yml': `test: {script: [npm test]}\ndeploy: {script: [${APPLY}]}` },
  { 'skaffold.yaml': 'apiVersion: skaffold/v4beta6\nkind: Config\nmanifests: {rawYaml: [k8s/web.yaml]}' },
  `minikube status -p "$PROFILE"; eval $(minikube docker-env); minikube image build -t a .; ${APPLY}`,
  `source .env; npm ci; kind create cluster --config kind.yaml; render charts/api; ${APPLY}`,
  { ...script(`./login.sh; ${APPLY}`), 'login.sh': 'vault login' },
  { justfile: `up:\n  kind create cluster\ndeploy: up\n  ${APPLY}` },
  { 'package.json': `{"scripts": {"predeploy": "minikube status", "deploy": "${APPLY}"}}` },
  workflow('{uses: helm/kind-action@v1, name: k8s}', `run: ${APPLY}`),
  ...[
    'aws eks update-kubeconfig --name k8s',
    'eksctl create cluster --name k8s',
    'git commit -m merge',
    'git clone https://example.com/x /tmp/x',
    'node -v; python3 -m pip install awscli; source venv/bin/activate; yarn',
    'shellcheck x.sh; trivy fs .; info "Deploying k8s now"',
    'istioctl install --set hub=cr.example.sh',
    'tar xzf tool.tgz -C /tmp',
    'cd k8s; minikube status; cd ..',
  ].map((step) => `${step}; ${APPLY}`),
  workflow('{uses: docker/build-push-action@v5, with: {context: ./k8s}}', `run: ${APPLY}`),
  { justfile: `deploy: && notify\n  ${APPLY}\nnotify:\n  ./notify` },
  {
    justfile: `${[...'abcdefghij'].map((name, at, all) => `${name}: ${`${all.slice(0, at).join(' ')} `.repeat(4)}\n  echo a\n`).join('')}deploy:\n  ${APPLY}`,
  },
])('understood: %j', (files) => expect(reasonsOf(files).join('')).toBe(''))

const EARLIER = 'an earlier step'

test.each([
  [`${HELM} --post-renderer ./patch`, 'the flag --post-renderer'],
  ['helm --new value upgrade api charts/api', 'the flag --new'],
  ['kubectl --new value apply -f k8s', 'the flag --new'],
  ['kustomize build --new value overlays/prod | kubectl apply -f -', 'the flag --new'],
  [`${APPLY} -l tier=web`, 'the flag -l'],
  [`${APPLY} $FLAGS`, 'an argument'],
  [`${APPLY} -n "$NS"`, 'the namespace'],
  ['helm upgrade "$NAME" charts/api', 'the name of the release'],
  [`${HELM} -f "$VALUES"`, 'some values'],
  [`${HELM} -f charts/api/values-$E.yaml`, 'other files'],
  [`if [ "$1" = a ]; then :; else ${APPLY}; fi`, 'on a branch'],
  [`case $1 in a) ${APPLY};; esac`, 'on a branch'],
  [`[ -f a ] && ${APPLY}`, 'on a branch'],
  [`helm status api || ${HELM}`, 'on a branch'],
  [`if [ "$1" = a ]; then N=a; else N=b; fi; ${APPLY} -n $N`, 'depend on a condition'],
  [`ship() { ${APPLY}; }`, 'caller is not known'],
  [`./generate; ${APPLY}`, EARLIER],
  [`render --out=k8s/web.yaml; ${APPLY}`, EARLIER],
  [`render "$ROOT/k8s"; ${APPLY}`, EARLIER],
  [`docker run -v "$(pwd):/src" render; ${APPLY}`, EARLIER],
  [`python3 -m render; ${APPLY}`, EARLIER],
  [`git checkout release; ${APPLY}`, EARLIER],
  [`curl example.com | sh; ${APPLY}`, EARLIER],
  [`(cd overlays/dev; kustomize edit set image a=b); ${BUILD}`, 'changes the files'],
  [`cp other.yaml k8s/web.yaml; ${APPLY}`, 'changes the files'],
  [`rm k8s/db.yaml; ${APPLY}`, 'changes the files'],
  [`yq -i .a=1 "$FILE"; ${APPLY}`, 'changes the files'],
  [`sed -i s/1/2/ charts/api/Chart.yaml; ${HELM}`, 'changes the files'],
  ['kustomize build overlays/prod | sed s/a/b/ | kubectl apply -f -', 'edits the manifests'],
  [`${APPLY}; kubectl set image deploy/web web=a`, 'after they are applied'],
  [`expect_failure ${APPLY}`, 'another program'],
  [`! ${APPLY}`, 'meant to fail'],
  [`${APPLY} || true`, 'meant to fail'],
  [`${APPLY} && exit 1`, 'meant to fail'],
  [`${APPLY} 2>&1 | grep denied`, 'meant to fail'],
  [`if ${APPLY}; then exit 1; fi`, 'meant to fail'],
  [`set +e; ${APPLY}`, 'meant to fail'],
  [`set +o errexit; ${APPLY}`, 'meant to fail'],
  [`${APPLY} && { echo accepted; exit 1; }`, 'meant to fail'],
  [`${APPLY} && (echo accepted; exit 1)`, 'meant to fail'],
  [`${APPLY} && false`, 'meant to fail'],
  [`fail() { echo "$1"; exit 1; }; ${APPLY} && fail accepted`, 'meant to fail'],
  [`${APPLY} || exit 0`, 'meant to fail'],
  [`${APPLY} || { echo refused; exit; }`, 'meant to fail'],
  [`skip() { [ -z "$CI" ] && exit 1; }; ${APPLY} || skip`, 'meant to fail'],
  [`${APPLY}; [ $? -ne 0 ]`, 'meant to fail'],
  [`${APPLY}\nif [[ "$?" == 0 ]]; then exit 1; fi`, 'meant to fail'],
  [`${APPLY}; (( $? ))`, 'meant to fail'],
  [`${APPLY}; case $? in 0) exit 1;; esac`, 'meant to fail'],
  [`out=$(${APPLY} 2>&1); code=$?`, 'meant to fail'],
  [`${APPLY} | cat; codes=("\${PIPESTATUS[@]}")`, 'meant to fail'],
  [`failed() { local code=$?; }; ${APPLY}; failed`, 'meant to fail'],
  [`ship() { ${APPLY}; }; ship; test $? = 1`, 'meant to fail'],
  [`${APPLY} & wait $! || echo refused`, 'meant to fail'],
  [{ Makefile: `a:\n\t${APPLY}; [ $$? -ne 0 ]` }, 'meant to fail'],
  [{ Makefile: `a:\n\t-${APPLY}` }, 'meant to fail'],
  [{ Makefile: `generate:\n\tgo run .\ndeploy: generate\n\t${APPLY}` }, EARLIER],
  [{ Makefile: `deploy:\nifdef CI\n\t${APPLY}\nendif` }, 'on a branch'],
  [{ justfile: `deploy: generate\n  ${APPLY}` }, EARLIER],
  [{ 'package.json': `{"scripts": {"predeploy": "node a.js", "deploy": "${APPLY}"}}` }, EARLIER],
  [workflow('{uses: some/replace-tokens@v1, with: {files: "**/*.yaml"}}', `run: ${APPLY}`), EARLIER],
  [workflow('uses: some/replace-tokens@v1', `run: ${APPLY}`), EARLIER],
  [{ 'azure-pipelines.yml': `steps:\n- task: replacetokens@5\n- script: ${APPLY}` }, EARLIER],
  ...[
    'yarn fill',
    'npm start',
    'npm --silent run fill',
    'npx gulp manifests',
    'pipenv run fill',
    'mvn process-resources',
    'docker compose run fill',
    'cd k8s; kpt fn render; cd ..',
    'patch -p1 < prod.patch',
    'tar xzf files.tgz',
    'render -i "$MANIFEST"',
  ].map((step) => [`${step}; ${APPLY}`, EARLIER]),
  [workflow('run: npm run render', `run: ${APPLY}`), EARLIER],
  [workflow(`{run: ${APPLY}, if: matrix.stage == 'prod'}`), 'on a branch'],
  [workflow(`{run: ${APPLY}, continue-on-error: true}`), 'meant to fail'],
  [{ ...script(APPLY), ...workflow('run: ./generate', 'run: ./deploy.sh') }, EARLIER],
  [{ '.gitlab-ci.yml': `deploy: {script: [${APPLY}], before_script: [./generate]}` }, EARLIER],
  [{ '.gitlab-ci.yml': `deploy: {script: [${APPLY}]}\ndefault: {before_script: [./generate]}` }, EARLIER],
  [{ Tiltfile: "k8s_yaml('k8s/web.yaml')" }, 'the code around'],
  [{ 'skaffold.yaml': 'apiVersion: skaffold/v4beta6\nkind: Config\nbuild: {}' }, 'Skaffold'],
])('in doubt: %j', (files, reason) => {
  for (const reasons of reasonsOf(files)) expect(reasons).toContain(reason)
})

test('a doubt has the place of the earlier step, and quotes no value', () => {
  const { commands } = pipelineOf(script(`true\n./login hunter2\n${HELM} --new=hunter2 -phunter2`))
  expect(commands[0].doubts.map(({ place }) => place.line)).toEqual([3, 2])
  expect(JSON.stringify(commands)).not.toContain('hunter')
})

test.each([
  [`./tools/generate --token hunter2; ${APPLY}`, ', which runs generate,'],
  [workflow('{uses: acme/render@v1, with: {token: hunter2}}', `run: ${APPLY}`), ', which runs acme/render,'],
  [`"$TOOL" hunter2; ${APPLY}`, ''],
])('an earlier step is named without its arguments: %j', (files, clause) =>
  expect(reasonsOf(files)).toContain(`${EARLIER}${clause} is not known to leave the files alone`),
)
