import type { JSX } from 'preact'
import { previewMove, type Moved, type MovePreview } from '../../api/folders'
import { Banner } from '../../ui/banner'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { useData } from '../../ui/usedata'

function listed({ count, names = [] }: MovePreview['gain']): string {
  if (names.length === 0) return String(count)
  return count > names.length ? t('browse.andMore', names.join(', '), count - names.length) : names.join(', ')
}

/** Names who gains access if the objects move into the folder `folderUid`. Shows nothing for objects that do not exist. */
export function AccessGain({ moved, folderUid }: { moved: Moved; folderUid: string }): JSX.Element | null {
  const { value, error, loading } = useData(JSON.stringify([moved, folderUid]), (signal) => previewMove(moved, folderUid, signal))
  if (loading || error?.kind === 'missing') return null
  if (error || !value)
    return (
      <Banner state="warning" word={t('browse.gainUnknown')}>
        {error && errorSentence(error)}
      </Banner>
    )
  const sentences = [
    value.opensToAnonymous && t('browse.gainAnonymous'),
    value.gain.count > 0 && t('browse.gain', listed(value.gain)),
    value.raised.count > 0 && t('browse.raised', listed(value.raised)),
  ].filter(Boolean)
  if (sentences.length === 0)
    return (
      <p class="soft" role="status">
        {t('browse.noGain')}
      </p>
    )
  return (
    <Banner state="warning" word={t('browse.moreAccess')}>
      {sentences.join(' ')}
    </Banner>
  )
}
