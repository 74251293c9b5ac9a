/** Which Dockerfile builds an image, and what it states about SIGTERM. */
import { describe, expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { restrictedFiles } from '../files/read-gate.ts'
import { readManifests } from '../files/read-manifests.ts'
import { builtProgramFinder } from './built-programs.ts'

const IMAGE = 'registry.example/shop/web'
const PLAIN = 'FROM node:22\nCMD ["node", "server.js"]'

function programsIn(contents, { container = {}, pod = {}, others = [] } = {}) {
  const containers = [{ name: 'web', image: `${IMAGE}:1`, ...container }, ...others]
  const text = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers, ...pod },
  })
  const git = { '.git/config': '[remote "origin"]\nurl = https://git.example/acme/shop.git' }
  const files = restrictedFiles(memoryFiles({ ...git, 'k8s/app.yaml': text, ...contents }, '/repo'), { paths: ['k8s'] })
  return builtProgramFinder(files, 'k8s/app.yaml')(readManifests(text, 'k8s/app.yaml').manifests)
}

const fileIn = (contents, options?) => programsIn(contents, options)[0]?.file
const dockerfiles = (...paths) => Object.fromEntries(paths.map((path) => [path, PLAIN]))

describe('by its path', () => {
  test.each([
    'code/backend/web/Dockerfile',
    'code/Web/Containerfile',
    'web/docker/Dockerfile',
    'ops/Dockerfile.web',
    'ops/web.Dockerfile',
    'web/Dockerfile.prod',
  ])('%s builds the image', (path) => {
    expect(fileIn(dockerfiles(path, 'api/Dockerfile', 'web/Dockerfile.dev'))).toBe(path)
  })

  test.each([
    [['a/web/Dockerfile', 'b/web/Dockerfile']],
    [['web/Dockerfile', 'web/Dockerfile.prod']],
    [['web/Dockerfile.worker']],
    [['node_modules/web/Dockerfile', 'testdata/web/Dockerfile', 'examples/web/Dockerfile']],
    [['Dockerfile']],
    [['../web/Dockerfile']],
  ])('%j states nothing', (paths) => expect(fileIn(dockerfiles(...paths))).toBeUndefined())

  test('the name of the repository stands for its root, and may precede that of a folder', () => {
    const contents = dockerfiles('Dockerfile', 'web/Dockerfile')
    expect(fileIn(contents, { container: { image: 'acme/shop' } })).toBe('Dockerfile')
    expect(fileIn(contents, { container: { image: 'acme/shop-web' } })).toBe('web/Dockerfile')
  })

  test('a name that two images share states nothing', () => {
    expect(programsIn(dockerfiles('web/Dockerfile'), { others: [{ name: 'b', image: 'blog/web' }] })).toEqual([])
  })

  test('a folder that git ignores is not searched', () => {
    expect(fileIn({ ...dockerfiles('out/web/Dockerfile'), '.gitignore': 'out/' })).toBeUndefined()
  })
})

describe('by what builds it', () => {
  const repository = dockerfiles('front/Dockerfile', 'back/Dockerfile')
  const workflow = (steps, job = '') => `jobs:\n  build:\n    ${job}\n    steps: ${steps}`

  test.each([
    ['compose.yaml', 'services: {web: {build: ./front}, api: {build: ./back}}'],
    ['ops/docker-compose.yml', 'services: {ui: {image: "${REGISTRY-}web:$TAG", build: {context: ../front}}}'],
    ['Makefile', 'IMAGE ?= $(REGISTRY)/web\nimage:\n\tcd front && docker build --build-arg A=1 -t $(IMAGE):$(TAG) .'],
    ['scripts/build.sh', `docker buildx build --push --tag ${IMAGE}:$1 -f front/Dockerfile .`],
    [
      '.github/workflows/ci.yml',
      workflow('[{run: ./unknown}, {run: podman build -t web ., working-directory: front}]'),
    ],
    [
      '.github/workflows/ci.yml',
      workflow(
        `[{id: meta, uses: docker/metadata-action@v5, with: {images: "\${{ vars.REGISTRY }}/\${{ matrix.name }}"}},
          {uses: docker/build-push-action@v6, with: {context: "\${{ matrix.path }}", tags: "\${{ steps.meta.outputs.tags }}"}}]`,
        'strategy: {matrix: {include: [{name: web, path: front}, {name: api, path: back}]}}',
      ),
    ],
    [
      '.gitlab-ci.yml',
      'web: {script: [/kaniko/executor --context $CI_PROJECT_DIR/front --destination $CI_REGISTRY_IMAGE/web]}',
    ],
    ['skaffold.yaml', 'apiVersion: skaffold/v4beta1\nbuild: {artifacts: [{image: web, context: front}]}'],
    ['Tiltfile', `docker_build('${IMAGE}', '.', dockerfile='front/Dockerfile')`],
  ])('%s names it', (path, text) => expect(fileIn({ ...repository, [path]: text })).toBe('front/Dockerfile'))

  test.each([
    ['build.sh', 'docker build -t web front\ndocker build -t web back'],
    ['build.sh', 'docker build -t $IMAGE front'],
    ['build.sh', 'docker build -t web $FOLDER'],
    ['build.sh', 'docker build -t other.example/web front'],
    ['build.sh', 'echo docker build -t web front'],
    ['compose.yaml', 'services: {web: {build: {context: front, target: dev}}}'],
    ['skaffold.yaml', 'apiVersion: skaffold/v4beta1\nbuild: {artifacts: [{image: web, context: front, jib: {}}]}'],
  ])('%s states nothing with %j', (path, text) => expect(fileIn({ ...repository, [path]: text })).toBeUndefined())

  test('the pipeline decides between folders of the same name, and chooses the stage', () => {
    const stages = 'FROM node:22 AS app\nCMD npm start\nFROM app AS other\nCMD ["node"]'
    const contents = {
      'a/web/Dockerfile': stages,
      'b/web/Dockerfile': PLAIN,
      'build.sh': 'docker build -t web --target app a/web',
    }
    expect(programsIn(contents)).toEqual([{ image: IMAGE, file: 'a/web/Dockerfile', onSigterm: 'ignore' }])
  })
})

describe('SIGTERM', () => {
  const onSigterm = (dockerfile, options?) => programsIn({ 'web/Dockerfile': dockerfile }, options)[0]!.onSigterm
  const SHELL_FORM = 'FROM python:3.13-slim\nCMD gunicorn app --bind :$PORT'

  test.each([
    SHELL_FORM,
    'FROM node\nCMD ["sh", "-c", "npm run migrate && node server.js"]',
    'FROM debian:bookworm-slim AS base\nENTRYPOINT ./server\nFROM base\nSTOPSIGNAL SIGTERM',
    'FROM alpine\nCMD ./server 2>&1 | tee log',
    'FROM example.com/base\nENTRYPOINT ./server & ./worker & wait',
    'FROM node:22-alpine\nCMD while true; do ./server; done',
  ])('never reaches the program of %j', (dockerfile) => expect(onSigterm(dockerfile)).toBe('ignore'))

  test.each([
    PLAIN,
    'FROM node:22-alpine\nCMD npm run migrate && node server.js',
    'FROM node:${TAG}\nCMD node server.js',
    'FROM node:22\nCMD npm run migrate && exec node server.js',
    'FROM node:22\nCMD trap "kill 0" TERM; node server.js & wait',
    'FROM node:22\nCMD . ./start.sh',
    'FROM node:22\nCMD $START',
    'FROM node:22\nSHELL ["/bin/bash", "-c"]\nCMD node server.js',
    'FROM node:22\nENTRYPOINT ["tini", "--"]\nCMD node server.js',
    'FROM node:22\nSTOPSIGNAL SIGKILL\nCMD node server.js',
    'FROM example.com/base\nCMD ./server | tee log',
    'FROM alpine\nCMD ./server --pattern "a|b" || ./other',
  ])('may reach the program of %j', (dockerfile) => expect(onSigterm(dockerfile)).toBeUndefined())

  test.each([
    { container: { command: ['gunicorn'] } },
    { container: { args: ['gunicorn'] } },
    { container: { lifecycle: { preStop: { exec: { command: ['pkill', 'gunicorn'] } } } } },
    { pod: { shareProcessNamespace: true } },
    { others: [{ name: 'worker', image: `${IMAGE}:1`, command: ['celery'] }] },
  ])('may reach it with %j', (options) => expect(onSigterm(SHELL_FORM, options)).toBeUndefined())

  test('a hook that only waits changes nothing', () => {
    const lifecycle = { preStop: { exec: { command: ['/bin/sh', '-c', 'sleep 5'] } } }
    expect(onSigterm(SHELL_FORM, { container: { lifecycle } })).toBe('ignore')
  })
})
