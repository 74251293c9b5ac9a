/** Formats the time since a cluster started. */

/** `1:02:03.4` */
export function clockText(millis: number): string {
  const tenths = Math.floor(millis / 100)
  const hours = Math.floor(tenths / 36_000)
  const minutes = Math.floor(tenths / 600) % 60
  const seconds = Math.floor(tenths / 10) % 60
  const short = `${String(minutes).padStart(2, '0')}:${String(seconds).padStart(2, '0')}.${tenths % 10}`
  return hours > 0 ? `${hours}:${short}` : short
}
