import type { JSX } from 'preact'
import { request } from '../../api/client'
import { object, string } from '../../api/decode'
import { url } from '../../app/router'
import { organisationId } from '../../app/session'
import { isDeepEqual } from '../../editor/json'
import { Button } from '../../ui/button'
import { copyText } from '../../ui/clipboard'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { Menu } from '../../ui/menu'
import { toast } from '../../ui/toast'
import { addressOf, type Pane, type ShownPane } from './place'
import { fixedRange } from './rangefields'
import shareIcon from 'icon:share-2'

async function copyLink(panes: Pane[], isShort: boolean): Promise<void> {
  const path = `${addressOf(panes)}&orgId=${organisationId.value}`
  const short = isShort ? await request('api/short-urls', object({ uid: string }), { method: 'POST', body: { path } }) : undefined
  if (short?.ok === false) toast(errorSentence(short.error), { state: 'down' })
  else if (await copyText(location.origin + url(short ? `goto/${short.value.uid}?orgId=${organisationId.value}` : path)))
    toast(t('explore.linkCopied'))
}

/** The range of each pane's result. Panes with the same relative range stay in sync, at the later of their moments. */
function withFixedRanges(shown: ShownPane[]): Pane[] {
  const present = Date.now()
  return shown.map(({ pane }) => {
    const moments = shown.flatMap((other) => (isDeepEqual(other.pane.range, pane.range) ? (other.now ?? []) : []))
    return { ...pane, range: fixedRange(pane.range, moments.length > 0 ? Math.max(...moments) : present) }
  })
}

export function ShareMenu({ shown }: { shown: () => ShownPane[] }): JSX.Element {
  const panes = (): Pane[] => shown().map(({ pane }) => pane)
  const fixed = (): Pane[] => withFixedRanges(shown())
  const items = [
    { label: t('explore.copyLink'), run: () => void copyLink(panes(), false) },
    { label: t('explore.copyFixed'), run: () => void copyLink(fixed(), false) },
    { label: t('explore.copyShortLink'), run: () => void copyLink(panes(), true) },
    { label: t('explore.copyShortFixed'), run: () => void copyLink(fixed(), true) },
  ]
  return (
    <Menu
      label={t('explore.share')}
      items={items}
      trigger={(button) => <Button {...button} icon={shareIcon} label={t('explore.share')} />}
    />
  )
}
