/** What the map is about. A lesson's front matter decides, until the reader chooses otherwise in the workspace's menu. */
import { useContext } from 'preact/hooks'
import { useSignal } from '../../platform/use-signal.ts'
import { useCluster } from '../../session/clusters.ts'
import { clusterState } from '../../session/state.ts'
import { OffersWhy } from '../../session/why.ts'
import type { MapSettings, MapView } from './MapPane.tsx'
import type { Topic } from './topics.ts'

export interface MapSubject {
  readonly view: MapView
  readonly topic: Topic | undefined
}

const choices = clusterState<Partial<MapSubject>>()

export function chooseSubject(choice: Partial<MapSubject>): void {
  choices.value = { ...choices.peek(), ...choice }
}

export function useSubject({ map = 'applications', mapTopic, mapTopicInExercise = true }: MapSettings): MapSubject {
  const hasTopic = useCluster() === 'lesson' || mapTopicInExercise
  const subject = { view: map, topic: hasTopic ? mapTopic : undefined, ...useSignal(choices) }
  // In an exam, reading the fields of objects is the candidate's work.
  return useContext(OffersWhy) ? subject : { ...subject, topic: undefined }
}
