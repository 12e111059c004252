import { useEffect, useRef } from 'preact/hooks'
import { navigate } from '../../../app/router'
import { ask } from '../../../ui/ask'
import { t } from '../../../ui/i18n'
import { toast } from '../../../ui/toast'

function leavingLink(event: MouseEvent): HTMLAnchorElement | undefined {
  const link = event.target instanceof Element ? event.target.closest('a[href]') : null
  if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey || link.target) return undefined
  return link.origin === location.origin && link.pathname !== location.pathname ? link : undefined
}

/**
 * Asks for confirmation before a link leaves unsaved policies. Back and keyboard shortcuts cannot be intercepted, so they show a toast
 * instead.
 */
export function useLeavingWarning(isUnsaved: boolean): void {
  const warns = useRef(false)
  warns.current = isUnsaved
  useEffect(() => {
    const onClick = async (event: MouseEvent): Promise<void> => {
      const link = warns.current ? leavingLink(event) : undefined
      if (!link) return
      event.preventDefault()
      if (!(await ask({ title: t('alerting.leaveTitle'), effect: t('alerting.leaveEffect'), act: t('alerting.leave') }))) return
      warns.current = false
      navigate(link.pathname + link.search + link.hash)
    }
    document.addEventListener('click', onClick, true)
    return () => {
      document.removeEventListener('click', onClick, true)
      const action = { label: t('alerting.backToPolicies'), run: () => navigate('alerting/routes') }
      if (warns.current) toast(t('alerting.policiesUnsavedWord'), { state: 'warning', act: action })
    }
  }, [])
}
