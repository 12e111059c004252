// What somebody who edits must know: other drafts, other people's saves, and why a save may not hold.
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { organisationId, settings, timeZone } from '../app/session'
import { followNews, type News } from '../live/dashboardnews'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { exactText } from '../ui/format'
import { t } from '../ui/i18n'
import { isV2 } from './document/board'
import type { Drafts } from './drafts'
import { useEditing } from './editing'

function useNews(onEditors: (names: string[]) => void): News | undefined {
  const { uid, stored, dialog } = useEditing()
  const [heard, setHeard] = useState<{ news: News; after: number }>()
  const [orgId, after] = [settings.value?.liveEnabled && organisationId.value, stored.value.version]
  useEffect(() => (orgId ? followNews(orgId, uid, after, (news) => setHeard({ news, after }), onEditors) : undefined), [orgId, after])
  // The socket may tell of one's own save before its answer has come.
  return heard?.after === after && !dialog.value ? heard.news : undefined
}

export function EditorNotices({ drafts, locked }: { drafts: Drafts; locked: string }): JSX.Element {
  const editing = useEditing()
  const { provisioned, provisionedExternalId, isUpgraded, json } = editing.stored.value
  const [editors, setEditors] = useState<string[]>([])
  const news = useNews(setEditors)
  const who = news?.by || t('notice.somebody')
  const [draft] = editing.isChanged.value ? [] : drafts.others.value
  const draftActs = draft && (
    <>
      <Button small label={t('edit.takeDraft')} onClick={() => void drafts.take(draft)} />
      <Button small kind="ghost" label={t('edit.discardTitle')} onClick={() => void drafts.drop(draft)} />
    </>
  )
  return (
    <div class="dash-notice stack tight edit-notices">
      {draft && (
        <Banner state="info" word={t('edit.otherDraft', exactText(draft.at, timeZone.value))} act={draftActs}>
          {t('edit.otherDraftFrom')}
        </Banner>
      )}
      {editors.length > 0 && !news && (
        <Banner state="info" word={t('edit.alsoEditing', editors.join(', '))}>
          {t('edit.laterMerges')}
        </Banner>
      )}
      {news?.action === 'saved' && (
        <Banner state="info" word={t('notice.changedBy', who)}>
          {t('edit.willMerge')}
        </Banner>
      )}
      {news?.action === 'deleted' && (
        <Banner state="warning" word={t('notice.deletedBy', who)}>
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
