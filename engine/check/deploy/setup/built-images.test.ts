import { expect, test } from 'vitest'
import { builtImageFinder } from '../../load/files/built-images.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { deployment, inventoryOf } from '../fixtures.ts'
import { builtImageFallbacks } from './built-images.ts'
import '../../../parts/index.ts'

test.each([
  ['main', 'shop', [], 'is built by Skaffold, and runs as a stand-in'],
  ['main', 'shop:1', [], 'is built by Skaffold, and runs as a stand-in'],
  ['main', 'shopping', [], undefined],
  ['main', 'shop', [{ match: 'shop' }], undefined],
  ['istio-proxy', 'auto', [], 'is chosen by Istio, and runs as a stand-in'],
  ['main', 'auto', [], undefined],
  ['istio-proxy', 'envoy', [], undefined],
])('container %s with image %s and rules %j: %s', (name, image, images, message) => {
  const options = { builtImages: [{ name: 'shop', tool: 'Skaffold' }], environment: { config: { images } } }
  expect(
    builtImageFallbacks(inventoryOf(deployment('web', { container: { name, image } })), options)[0]?.assumption.message,
  ).toBe(message)
})

test.each([
  ['shop:local', undefined, 1],
  ['shop:dev', 'IfNotPresent', 1],
  ['shop:local', 'Always', 0],
  ['shop:1', 'IfNotPresent', 0],
  ['nginx:dev', undefined, 0],
  ['example.com/shop:local', undefined, 0],
])('%s with the pull policy %s adds %i images that are loaded into the nodes', (image, imagePullPolicy, count) => {
  const inventory = inventoryOf(deployment('web', { container: { image, imagePullPolicy } }))
  expect(builtImageFallbacks(inventory, { environment: { config: { images: [] } } })).toHaveLength(count)
})

test.each([
  ['up.sh', 'eval $(minikube docker-env)\ndocker build -t shop .', 'shop:latest', 'IfNotPresent', 1],
  ['up.sh', 'eval $(minikube docker-env)\ndocker build -t shop .', 'shop:latest', undefined, 0],
  ['Makefile', 'up:\n\tkind load docker-image $(IMAGE)', 'notes-api:1', undefined, 1],
  ['Makefile', 'up:\n\tkind load docker-image $(IMAGE)', 'ngnix:1', undefined, 0],
  ['scripts/up.sh', 'k3d image import -c $CLUSTER "shop:$TAG"', 'shop:1', undefined, 1],
  ['scripts/up.sh', 'k3d image import -c $CLUSTER "shop:$TAG"', 'shpo:1', undefined, 0],
  ['.github/workflows/a.yml', '- run: minikube image load shop:1', 'shop:1', undefined, 1],
  ['.github/workflows/a.yml', '- run: minikube image load shop:1', 'shop:2', undefined, 0],
  ['up.sh', 'IMAGE=shop:1\nkind load docker-image $IMAGE', 'shop:1', undefined, 1],
  ['up.sh', 'IMAGE=shop:1\nkind load docker-image $IMAGE', 'shpo:1', undefined, 0],
  ['up.sh', 'docker save example.com/x --output $OUT', 'notes-api:1', undefined, 0],
  ['README.md', 'If the image load fails, check ** twice', 'notes-api:1', undefined, 0],
  ['up.sh', 'docker build -t shop:1 .\ndocker tag shop:1 example.com/shop:1', 'shop:1', undefined, 0],
  ['up.sh', 'docker build -t shop:latest -t shop:1 .', 'shop:1', undefined, 1],
  ['up.sh', 'docker build -t $IMAGE .', 'notes-api:1', undefined, 0],
  ['Dockerfile', 'FROM scratch', 'repo:latest', 'IfNotPresent', 1],
  ['shop/Dockerfile', 'FROM scratch', 'shop:1', undefined, 1],
  ['shop/Dockerfile', 'FROM scratch', 'shop:latest', undefined, 0],
  ['shop/Dockerfile', 'FROM scratch', 'shpo:1', undefined, 0],
])('%s with %j: %s with the pull policy %s adds %i stand-ins', (file, text, image, imagePullPolicy, count) => {
  const builtImages = builtImageFinder(memoryFiles({ [file]: text, 'k8s/web.yaml': '' }, '/repo'))('k8s')
  const inventory = inventoryOf(deployment('web', { container: { image, imagePullPolicy } }))
  expect(builtImageFallbacks(inventory, { builtImages, environment: { config: { images: [] } } })).toHaveLength(count)
})

test('only the wanted images are kept, and a long run of dollar signs does not stall the search', () => {
  const script = `docker build -t shop:1 -t tool:1 .\nbuild ${'$'.repeat(130_000)}`
  const find = builtImageFinder(memoryFiles({ 'up.sh': script }, '/repo'))
  expect([find('.', []), find('.', ['shop:1'])]).toEqual([[], [{ name: 'shop:1' }]])
})
