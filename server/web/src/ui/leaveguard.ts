import { useLayoutEffect, useMemo } from 'preact/hooks'
import { leaveGuards } from '../app/router'
import { ask } from './ask'
import { t } from './i18n'

export const confirmDiscard = (): Promise<boolean> =>
  ask({ title: t('alerting.discardTitle'), effect: t('alerting.discardEffect'), act: t('alerting.discard'), danger: true })

addEventListener('beforeunload', (event) => {
  if (leaveGuards.size > 0) event.preventDefault()
})

/**
 * While `isEdited`, asks before a link, a shortcut, Back or a reload leaves the page's path. Call the returned function before navigating
 * away after a save or a deletion.
 */
export function useLeaveGuard(isEdited: boolean, confirm = confirmDiscard): () => void {
  const guard = useMemo(() => () => confirm(), [])
  const release = (): void => void leaveGuards.delete(guard)
  useLayoutEffect(() => {
    if (isEdited) leaveGuards.add(guard)
    return release
  }, [isEdited])
  return release
}
