import { useEffect, useState } from 'preact/hooks'
import { panelUrl, search } from '../../api/search'
import { t } from '../../ui/i18n'
import { navigate } from '../router'
import type { Entry } from './entries'
import icon from 'icon:chart-line'

const DEBOUNCE_MS = 250
const MIN_LETTERS = 3
const MAX_PANELS = 8

/** Panels by their titles. They are listed last, so that their late arrival moves no other entry. */
export function usePanelEntries(query: string): { entries: Entry[]; isReady: boolean; failed: boolean } {
  const [found, setFound] = useState({ query: '', entries: [] as Entry[], failed: false })
  const isWanted = query.length >= MIN_LETTERS
  useEffect(() => {
    const control = new AbortController()
    const find = async (): Promise<void> => {
      const response = await search({ query, type: 'dash-db', panelTitleSearch: true, limit: 50 }, control.signal)
      const group = t('palette.panels')
      const entries = (response.ok ? response.value : []).flatMap(({ uid, url, title: place, panels }) =>
        panels.map(({ id, title }, at) => ({
          id: `panel:${uid}:${at}`,
          group,
          title,
          place,
          icon,
          run: () => navigate(panelUrl(url, id)),
        })),
      )
      if (!control.signal.aborted) setFound({ query, entries: entries.slice(0, MAX_PANELS), failed: !response.ok })
    }
    const timer = isWanted ? setTimeout(() => void find(), DEBOUNCE_MS) : undefined
    return () => {
      clearTimeout(timer)
      control.abort()
    }
  }, [query])
  return found.query === query ? { ...found, isReady: true } : { entries: [], isReady: !isWanted, failed: false }
}
