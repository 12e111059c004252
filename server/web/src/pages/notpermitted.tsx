import type { ComponentChildren, JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { url } from '../app/router'
import { loadSession } from '../app/session'
import { t } from '../ui/i18n'
import { Blank } from '../ui/states'
import lockIcon from 'icon:lock'

const RECHECK_MS = 10_000

/** In the place of a page that the role may not use: which right is missing, and a way on. */
export function NotPermitted({ children }: { children: ComponentChildren }): JSX.Element {
  // Nothing else on the page would notice that the permission was granted, or that the session has ended.
  useEffect(() => {
    const timer = setInterval(() => void (document.hidden || loadSession()), RECHECK_MS)
    return () => clearInterval(timer)
  }, [])
  return (
    <section class="card">
      <Blank state="unknown" icon={lockIcon} title={t('error.forbidden')} acts={<a class="btn" href={url('')}>{t('notFound.home')}</a>}>{children}</Blank>
    </section>
  )
}
