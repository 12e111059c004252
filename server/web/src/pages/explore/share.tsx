import type { JSX } from 'preact'
import { request } from '../../api/client'
import { object, string } from '../../api/decode'
import { url } from '../../app/router'
import { organisationId } from '../../app/session'
import { Button } from '../../ui/button'
import { copyText } from '../../ui/clipboard'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { Menu } from '../../ui/menu'
import { toast } from '../../ui/toast'
import { addressOf, type Pane } from './place'
import { fixedRange } from './rangefields'
import shareIcon from 'icon:share-2'

async function copyLink(panes: Pane[], isShort: boolean): Promise<void> {
  const path = `${addressOf(panes)}&orgId=${organisationId.value}`
  const short = isShort ? await request('api/short-urls', object({ uid: string }), { method: 'POST', body: { path } }) : undefined
  if (short?.ok === false) toast(errorSentence(short.error), { state: 'down' })
  else if (await copyText(location.origin + url(short ? `goto/${short.value.uid}?orgId=${organisationId.value}` : path)))
    toast(t('explore.linkCopied'))
}

export function ShareMenu({ panes }: { panes: () => Pane[] }): JSX.Element {
  const fixed = (): Pane[] => panes().map((pane) => ({ ...pane, range: fixedRange(pane.range) }))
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
