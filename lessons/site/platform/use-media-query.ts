/** A hook that follows a CSS media query. It is false in the HTML that the build renders. */
import { useEffect, useState } from 'preact/hooks'

export function useMediaQuery(query: string): boolean {
  const [matches, setMatches] = useState(false)
  useEffect(() => {
    const media = matchMedia(query)
    const refresh = () => setMatches(media.matches)
    refresh()
    media.addEventListener('change', refresh)
    return () => media.removeEventListener('change', refresh)
  }, [query])
  return matches
}
