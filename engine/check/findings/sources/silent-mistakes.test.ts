/** The rules about kustomizations and Dockerfiles that build without an error, from their files to causes. */
import { documentsOf, testRule, validating } from '../../../../tests/helpers/rule-cases.ts'
import { deployment, serving } from '../../rules/fixtures.ts'

const kustomizing = (fields) =>
  validating({
    'kustomization.yaml': `resources: [app.yaml]\n${fields}`,
    'app.yaml': documentsOf(deployment()),
  })
const patching = (target) =>
  kustomizing(`patches: [{target: {${target}}, patch: '[{"op": "add", "path": "/spec/replicas", "value": 2}]'}]`)

testRule('unmatched-kustomize-entry', [
  ['an image without its registry', kustomizing('images: [{name: web, newTag: "2"}]'), 'warning image at images'],
  ['the full name', kustomizing('images: [{name: example.com/web, newTag: "2"}]')],
  ['an image that is as intended', kustomizing('images: [{name: web, newName: example.com/web, newTag: "1"}]')],
  ['an unrelated image', kustomizing('images: [{name: worker, newTag: "2"}]')],
  [
    'an image that another entry sets',
    kustomizing('images: [{name: web, newTag: "2"}, {name: example.com/web, newTag: "2"}]'),
  ],
  ['a misspelt name', patching('kind: Deployment, name: wbe'), 'warning patch-target at patches'],
  [
    'a former API version',
    patching('group: extensions, version: v1beta1, name: web'),
    'warning patch-target at patches',
  ],
  ['the right target', patching('kind: Deployment, name: web')],
  ['another kind', patching('kind: Ingress, name: web')],
  ['all objects of a kind', patching('kind: StatefulSet')],
])

const built = (dockerfile, main, folder = 'web') =>
  validating({ [`${folder}/Dockerfile`]: dockerfile, 'app.yaml': documentsOf(deployment({ main })) })
const NON_ROOT = { securityContext: { runAsNonRoot: true } }

testRule('dockerfile-mismatch', [
  ['a named user', built('FROM node\nUSER node:node', NON_ROOT), 'warning named-user at image'],
  [
    'the user of an earlier stage',
    built('FROM a AS base\nUSER app\nFROM base', NON_ROOT),
    'warning named-user at image',
  ],
  ['no user', built('FROM a AS build\nUSER 1\nFROM alpine:3', NON_ROOT, 'src/web'), 'warning root-user at image'],
  ['a numeric user', built('FROM node\nUSER 1000', NON_ROOT)],
  ['a last stage for development', built('FROM node AS app\nUSER 1000\nFROM node AS dev', NON_ROOT)],
  ['a Dockerfile that extends the image', built('FROM example.com/web:1\nUSER root', NON_ROOT)],
  ['an unknown base', built('FROM example.com/base', NON_ROOT)],
  ['runAsUser', built('FROM node\nUSER node', { securityContext: { runAsNonRoot: true, runAsUser: 1000 } })],
  ['the Dockerfile of another image', built('FROM node\nUSER node', NON_ROOT, 'api')],
  ['another port', built('FROM node\nEXPOSE 3000/tcp', serving(8080)), 'unconfirmed warning port at ports'],
  [
    'another port for ASP.NET Core, deep in the repository',
    built('FROM dotnet/aspnet\nENV ASPNETCORE_URLS=http://+:7101', serving(8080), 'code/backend/web'),
    'unconfirmed warning port at ports',
  ],
  ['the default port of ASP.NET Core', built('FROM dotnet/aspnet\nEXPOSE 80', serving(8080))],
  ['a range of ports', built('FROM node\nEXPOSE 8000-8100', serving(8080))],
  ['a server with a port of its own', built('FROM nginx\nEXPOSE 3000', serving(80))],
  ['a port with a stand-in', built('FROM node\nEXPOSE 3000', { ports: [{ containerPort: '$PORT' }] })],
  ['one of several ports', built('FROM node\nEXPOSE 3000 \\\n  8080', serving(8080))],
  ['a port from a variable', built('FROM node\nEXPOSE $PORT', serving(8080))],
  ['a configured port', built('FROM node\nEXPOSE 3000', { ...serving(8080), env: [{ name: 'PORT', value: '8080' }] })],
])
