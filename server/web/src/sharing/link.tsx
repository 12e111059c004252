import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { request } from '../api/client'
import { object, string } from '../api/decode'
import { ok, type Result } from '../api/result'
import { user } from '../app/session'
import { lockedLink } from '../dashboards/sharing/sharelink'
import { Button } from '../ui/button'
import { Check, SelectField } from '../ui/field'
import { t } from '../ui/i18n'
import { FormError } from '../ui/saving'
import { useData } from '../ui/usedata'
import { CopyButton, Footer, ShownText, absoluteUrl, type ShareProps } from './parts'

/** At the browser's address, as the long link is. The server knows only its `root_url`. */
async function shorten(link: string): Promise<Result<{ url: string }>> {
  const path = link.slice(absoluteUrl('').length)
  const made = await request('api/short-urls', object({ url: string }), { method: 'POST', body: { path } })
  return made.ok ? ok({ url: absoluteUrl(made.value.url.slice(made.value.url.lastIndexOf('goto/'))) }) : made
}

/** A link to the current view. */
export function ShareLink({ model, onClose }: ShareProps): JSX.Element {
  const [locked, setLocked] = useState(true)
  const [isShort, setShort] = useState(false)
  const [theme, setTheme] = useState('')
  const long = lockedLink(model, { locked, theme: theme || null, viewPanel: model.url.value.viewPanel })
  const short = useData(`${isShort} ${locked} ${theme}`, async () => (isShort ? shorten(long) : ok({ url: '' })))
  const link = (isShort && !short.loading && !short.error && short.value?.url) || long
  const themes = [
    { value: '', text: t('share.themeTheirs') },
    { value: 'light', text: t('theme.light') },
    { value: 'dark', text: t('theme.dark') },
  ]
  return (
    <>
      <ShownText label={t('share.link')} text={link} />
      <Check label={t('share.locked')} checked={locked} onChecked={setLocked} />
      {user.value && <Check label={t('sharing.short')} checked={isShort} onChecked={setShort} />}
      <SelectField label={t('share.theme')} value={theme} onValue={setTheme} options={themes} />
      <FormError error={short.error} />
      <Footer>
        <Button label={t('share.cancel')} onClick={onClose} />
        <CopyButton text={link} onCopied={onClose} />
      </Footer>
    </>
  )
}
