import type { LoggedNotification } from '../../api/alerting'
import { countText, lengthText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import type { Column } from '../../ui/table'
import { selectionUrl, Timestamp } from './parts'
import { notificationKind, notificationResult } from './statelabels'
import './notifications.css'

const MAX_RULES = 2

export const integrationText = (notification: LoggedNotification): string =>
  notification.integrationName || (notification.integration ? t('alerting.removedIntegration') : t('alerting.unsavedIntegration'))

/** The titles of the notification's first rules. A test notification has no rules and uses its own title. */
export function subjectText({ rules, ruleCount, title }: LoggedNotification): string {
  const titles = rules.slice(0, MAX_RULES).flatMap((rule) => rule.title || [])
  if (titles.length === 0) return title || t('alerting.message')
  return titles.join(', ') + (ruleCount > titles.length ? ` ${t('alerting.notifiedMore', ruleCount - titles.length)}` : '')
}

const subjectColumn = (nkey: string | undefined): Column<LoggedNotification> => ({
  id: 'title',
  title: t('alerting.notifiedRule'),
  cell: (notification) => (
    <span class="notified-subject">
      <a
        class="strong"
        href={selectionUrl('alerting/deliveries', 'message', notification.nkey)}
        aria-current={notification.nkey === nkey ? 'true' : undefined}
      >
        {subjectText(notification)}
      </a>
      {notification.title !== subjectText(notification) && (
        <span class="soft caption clip" title={notification.title}>
          {notification.title}
        </span>
      )}
      <span class="soft caption notified-phone">
        {notification.receiver} · {integrationText(notification)}
      </span>
    </span>
  ),
})

const receiverColumn = (): Column<LoggedNotification> => ({
  id: 'receiver',
  title: t('alerting.notifiedTo'),
  hide: 'phone',
  cell: (notification) => (
    <span class="notified-to">
      <span class="clip" title={notification.receiver}>
        {notification.receiver}
      </span>
      <span class="soft caption clip">
        {integrationText(notification)}
        {notification.inPlaceOf && `, ${t('alerting.inPlaceOf', notification.inPlaceOf)}`}
      </span>
    </span>
  ),
})

/** Omits the node and note columns while the details of `nkey` are open next to the table. */
export function notificationColumns(nkey: string | undefined): Column<LoggedNotification>[] {
  const columns: Column<LoggedNotification>[] = [
    { id: 'decided', title: t('alerting.decided'), cell: (notification) => <Timestamp at={notification.decidedAt} /> },
    subjectColumn(nkey),
    { id: 'kind', title: t('alerting.kind'), hide: 'phone', cell: (notification) => <StateWord {...notificationKind(notification)} /> },
    receiverColumn(),
    { id: 'node', title: t('alerting.sentBy'), hide: 'phone', cell: (notification) => notification.node || <span class="muted">–</span> },
    { id: 'tries', title: t('alerting.tries'), number: true, hide: 'phone', cell: (notification) => countText(notification.attempts) },
    { id: 'result', title: t('alerting.result'), cell: (notification) => <StateWord {...notificationResult(notification)} /> },
    {
      id: 'note',
      title: t('alerting.note'),
      hide: 'narrow',
      cell: (notification) => (
        <span class="soft alert-note alert-why">
          {notification.error || (notification.finishedAt ? lengthText(notification.finishedAt - notification.decidedAt) : '')}
        </span>
      ),
    },
  ]
  return nkey === undefined ? columns : columns.filter(({ id }) => !['node', 'tries', 'note'].includes(id))
}
