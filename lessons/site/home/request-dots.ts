/** Draws each request as a dot that travels from the client through the Service to its Pod, or fails on the way. */
import { CLIENT, curveTo, type Point, placePods, SERVICE } from './layout.ts'
import type { DemoFrame } from './protocol.ts'

const TRAVEL_MILLIS = 950
const SERVED: readonly Keyframe[] = [{ scale: 1 }, { scale: 3, opacity: 0 }]
const FAILED: readonly Keyframe[] = [{ scale: 0.6 }, { scale: 1.3, opacity: 1, offset: 0.25 }, { scale: 1, opacity: 0 }]

/** The offsets give the dot a constant speed. */
function keyframesAlong(points: readonly Point[], width: number): Keyframe[] {
  const pixels = points.map(({ x, y }) => ({ x: (x * width) / 100, y }))
  let length = 0
  const distances = pixels.map(({ x, y }, index) => {
    const before = pixels[index - 1] ?? { x, y }
    length += Math.hypot(x - before.x, y - before.y)
    return length
  })
  return pixels.map(({ x, y }, index) => ({ translate: `${x}px ${y}px`, offset: distances[index]! / length }))
}

export function drawRequest(layer: HTMLElement, frame: DemoFrame): void {
  if (!frame.request) return
  const { pod, isServed } = frame.request
  const target = placePods(frame).find((placed) => placed.pod.name === pod)
  const route = [CLIENT, ...(target ? curveTo(target) : [SERVICE]), ...(target && isServed ? [target] : [])]
  const dot = layer.appendChild(document.createElement('i'))
  const travel = dot.animate(keyframesAlong(route, layer.clientWidth), { duration: TRAVEL_MILLIS, fill: 'forwards' })
  travel.onfinish = () => {
    if (!isServed) dot.className = 'lost'
    dot.animate([...(isServed ? SERVED : FAILED)], isServed ? 300 : 800).onfinish = () => dot.remove()
  }
}
