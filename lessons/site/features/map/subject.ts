/** What the map is about. A lesson's front matter decides, until the reader chooses otherwise in the workspace's menu. */
import { useContext } from 'preact/hooks'
import { useSignal } from '../../platform/use-signal.ts'
import { useCluster } from '../../session/clusters.ts'
import { clusterState } from '../../session/state.ts'
import { useIsDump } from '../../session/use-ui-state.ts'
import { OffersWhy } from '../../session/why.ts'
import type { MapProps, MapView } from './MapPane.tsx'
import type { Topic } from './topics.ts'

export interface MapSubject {
  readonly view: MapView
  readonly topic: Topic | undefined
}

const choices = clusterState<Partial<MapSubject>>()

export function chooseSubject(choice: Partial<MapSubject>): void {
  choices.value = { ...choices.peek(), ...choice }
}

export function useSubject({ kind, map, mapTopic, mapTopicInExercise = true }: MapProps): MapSubject {
  // The playground starts with nothing but its nodes, which must not vanish at the first command.
  const isDump = useIsDump()
  const view = map ?? (kind === 'playground' && !isDump ? 'nodes' : 'applications')
  const hasTopic = useCluster() === 'lesson' || mapTopicInExercise
  const subject = { view, topic: hasTopic ? mapTopic : undefined, ...useSignal(choices) }
  // In an exam, reading the fields of objects is the candidate's work.
  return useContext(OffersWhy) ? subject : { ...subject, topic: undefined }
}
