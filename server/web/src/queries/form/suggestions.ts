import { createContext } from 'preact'
import { useContext, useEffect, useState } from 'preact/hooks'
import type { Json } from '../../editor/json'

/** Returns suggested values for a topic. `owner` is the object that contains the field. */
export type Suggest = (topic: string, owner: Json) => string[] | Promise<string[]>

export const Suggestions = createContext<Suggest>(() => [])

/** Requests suggestions only while the field is in use. */
export function useSuggestions(topic: string | undefined, owner: Json, isInUse: boolean): string[] {
  const suggest = useContext(Suggestions)
  const [found, setFound] = useState<string[]>([])
  useEffect(() => {
    let isWanted = true
    if (topic && isInUse) void Promise.resolve(suggest(topic, owner)).then((values) => isWanted && setFound(values))
    return () => {
      isWanted = false
    }
  }, [suggest, topic, owner, isInUse])
  return found
}
