// Hooks for typed input: debounced requests, and drafts that survive navigation.
import { useEffect, useState } from 'preact/hooks'
import type { Result } from '../api/result'
import { useData, type Data } from './usedata'

const DEBOUNCE_MS = 400

/** Returns the text once it has been unchanged for `pause` ms. */
export function useDebounced(text: string, pause = DEBOUNCE_MS): string {
  const [debounced, setDebounced] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(text), pause)
    return () => clearTimeout(timer)
  }, [text])
  return debounced
}

/** Loads the response for debounced input. `loading` is true while the response belongs to earlier input. */
export function useDebouncedRequest<Input, T>(input: Input, load: (params: Input, signal: AbortSignal) => Promise<Result<T>>): Data<T> {
  const typed = JSON.stringify(input)
  const debounced = useDebounced(typed)
  const response = useData(debounced, (signal) => load(input, signal))
  return { ...response, loading: response.loading || typed !== debounced }
}

export const drafts = new Map<string, unknown>()
addEventListener('beforeunload', (event) => {
  if (drafts.size > 0) event.preventDefault()
})

/** Holds unsaved edits. Setting undefined discards them. */
export function useDraft<T>(key: string): [T | undefined, (draft: T | undefined) => void] {
  const [, setReloadKey] = useState(0)
  const set = (draft: T | undefined): void => {
    if (draft === undefined) drafts.delete(key)
    else drafts.set(key, draft)
    setReloadKey((before) => before + 1)
  }
  return [drafts.get(key) as T | undefined, set]
}
