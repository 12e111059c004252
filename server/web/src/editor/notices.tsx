// Editor notices: other drafts, saves by other users, and reasons why a save may be overwritten.
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { organisationId, settings, timeZone } from '../app/session'
import { newsListener, type News } from '../live/dashboardnews'
import { keepSocket } from '../live/socket'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { exactText } from '../ui/format'
import { t } from '../ui/i18n'
import { isV2 } from './document/dashboarddraft'
import type { Drafts } from './drafts'
import { useEditing } from './editing'

function useRemoteChange(onEditors: (names: string[]) => void): News | undefined {
  const { uid, stored, dialog, remoteChanges } = useEditing()
  const [received, setReceived] = useState<{ change: News; after: number }>()
  const [orgId, after] = [settings.value?.liveEnabled && organisationId.value, stored.value.version]
  const onNews = (change: News): void => {
    remoteChanges.value += 1
    if (change.action !== 'library-panel-saved') setReceived({ change, after })
  }
  useEffect(() => (orgId ? keepSocket(orgId, [newsListener(orgId, uid, after, onNews, onEditors)]) : undefined), [orgId, after])
  // The WebSocket can report the user's own save before the save response arrives.
  return received?.after === after && !dialog.value ? received.change : undefined
}

export function EditorNotices({ drafts, locked }: { drafts: Drafts; locked: string }): JSX.Element {
  const editing = useEditing()
  const { provisioned, provisionedExternalId, isUpgraded, json } = editing.stored.value
  const [editors, setEditors] = useState<string[]>([])
  const change = useRemoteChange(setEditors)
  const author = change?.by || t('notice.somebody')
  const [draft] = editing.isChanged.value ? [] : drafts.others.value
  const draftActions = draft && (
    <>
      <Button small label={t('edit.takeDraft')} onClick={() => void drafts.take(draft)} />
      <Button small kind="ghost" label={t('edit.discardTitle')} onClick={() => void drafts.drop(draft)} />
    </>
  )
  return (
    <div class="dash-notice stack tight edit-notices">
      {draft && (
        <Banner state="info" word={t('edit.otherDraft', exactText(draft.at, timeZone.value))} act={draftActions}>
          {t('edit.otherDraftFrom')}
        </Banner>
      )}
      {editors.length > 0 && !change && (
        <Banner state="info" word={t('edit.alsoEditing', editors.join(', '))}>
          {t('edit.laterMerges')}
        </Banner>
      )}
      {change?.action === 'saved' && (
        <Banner state="info" word={t('notice.changedBy', author)}>
          {t('edit.willMerge')}
        </Banner>
      )}
      {change?.action === 'deleted' && (
        <Banner state="warning" word={t('notice.deletedBy', author)}>
          {t('edit.gone')}
        </Banner>
      )}
      {locked && (
        <Banner state="warning" word={t('edit.lockedWord')}>
          {locked}
        </Banner>
      )}
      {provisioned && !locked && (
        <Banner state="info" word={t('edit.provisionedWord')}>
          {t('edit.provisioned', provisionedExternalId)}
        </Banner>
      )}
      {isUpgraded && (
        <Banner state="info" word={isV2(json) ? t('edit.twiceWord') : t('edit.upgradedWord')}>
          {isV2(json) ? t('edit.twice') : t('edit.upgraded')}
        </Banner>
      )}
    </div>
  )
}
