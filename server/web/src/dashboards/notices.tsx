import type { JSX } from 'preact'
import { isOutageMode } from '../api/connection'
import { kindOf } from '../api/result'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { errorSentence } from '../ui/errors'
import type { State } from '../ui/glyph'
import { t } from '../ui/i18n'
import { later } from '../ui/later'
import { failedSourceOf } from './cell'
import { useDashboard } from './context'
import { openDialog } from './dialogs'
import { dateTimeText } from './time/zone'

type Fact = { state: State; word: string; text: string; act?: JSX.Element }

const severities: Record<string, { state: State; word: () => string }> = {
  error: { state: 'down', word: () => t('notice.error') }, warning: { state: 'warning', word: () => t('notice.warning') }, info: { state: 'info', word: () => t('notice.info') },
}

const useSourcesNotice = later(() => import('./missingsources/sourcesnotice'))

/** Until somebody has chosen. */
export function MissingSources(): JSX.Element | null {
  const model = useDashboard()
  const dashboard = model.session.dashboard.value
  const missing = dashboard?.missingSources?.filter((source) => !source.isChosen) ?? []
  const Notice = useSourcesNotice(missing.length)
  return Notice && missing.length ? <Notice missing={missing} onChoose={dashboard?.canEdit ? () => openDialog(model, 'sources') : undefined} /> : null
}

/** One banner for each data source that fails, however many panels use it. */
export function FailingSources(): JSX.Element {
  const { session, reload } = useDashboard()
  void session.lastGood.value // which panels are current changes with each refresh
  const cells = session.current()
  const sources = [...new Set(cells.map(failedSourceOf))].filter((source) => source !== undefined)
  const banner = (source: string) => {
    const failed = cells.filter((cell) => failedSourceOf(cell) === source)
    return (
      <div key={source} class="dash-notice" data-failing-source={source}>
        <Banner state="down" word={source ? t('notice.sourceFails', source) : t('notice.dataFails')} act={<Button small label={t('panel.retry')} onClick={reload} />}>
          {source && `${failed[0]?.view.value?.error?.message.replace(/\.$/, '')}. `}{failed.some((cell) => cell.kept.value) && t('notice.olderValues')}
        </Banner>
      </div>
    )
  }
  return <>{sources.map(banner)}</>
}

/** What must be known about the whole dashboard, the worst first: one is shown, the others are counted. */
export function Notices(): JSX.Element | null {
  const { session, zone, reload, news } = useDashboard()
  const dashboard = session.dashboard.value
  const refusal = session.refusal.value
  if (!dashboard) return null
  const facts: Fact[] = []
  if (refusal) facts.push({ state: 'down', word: t('notice.error'), text: errorSentence({ kind: kindOf(refusal.status), status: refusal.status, message: refusal.message, messageId: refusal.messageId }), act: <Button small label={t('panel.retry')} onClick={reload} /> })
  if (dashboard.staleSince && !isOutageMode.value) facts.push({ state: 'degraded', word: t('notice.old'), text: t('notice.oldSince', dateTimeText(dashboard.staleSince, zone.value)) })
  if (news.value) facts.push({ state: 'info', word: t('notice.deletedBy', news.value.by || t('notice.somebody')), text: t('notice.deleted') })
  const notices = [...(dashboard.notices ?? []), ...(session.annotations.notices.value ?? [])]
  for (const severity of ['error', 'warning', 'info']) for (const notice of notices) if (notice.severity === severity) facts.push({ state: severities[severity]!.state, word: severities[severity]!.word(), text: notice.text })
  const [worst, ...others] = facts
  if (!worst) return null
  return <div class="dash-notice" title={others.map((fact) => fact.text).join('\n')}><Banner state={worst.state} word={worst.word} act={worst.act}>{worst.text}{others.length > 0 && ` ${t('notice.more', others.length)}`}</Banner></div>
}
