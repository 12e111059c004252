import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { ListBody } from '../../generated/api'
import { listRules, MAX_ALERTS, type Matcher } from '../api/alerting'
import { url } from '../app/router'
import { isVisitor, sessionKnown } from '../app/session'
import { useDashboard } from '../dashboards/context'
import { ruleUrl } from '../pages/alerting/urls'
import { instanceText } from '../pages/alerting/labelsets'
import { parseMatchers } from '../pages/alerting/matchers'
import { ruleState } from '../pages/alerting/statelabels'
import { countText, lengthText } from '../ui/format'
import { StateWord } from '../ui/glyph'
import { t } from '../ui/i18n'
import { Icon } from '../ui/icon'
import { Blank, Failed, Loading } from '../ui/states'
import { useLive } from '../ui/uselive'
import { groupAlerts, type AlertListGroup } from './alertgroups'
import chevronDownIcon from 'icon:chevron-down'
import lockIcon from 'icon:lock'
import './alertlist.css'

const POLL_INTERVAL_MS = 10_000

/** The alert list panel: rules or label groups that expand to show their alerts. */
export function AlertList({ body }: { body: ListBody }): JSX.Element {
  if (!sessionKnown.value) return <Loading />
  if (isVisitor.value) return <Blank state="unknown" icon={lockIcon} title={t('alerting.notPermitted')} />
  const matchers = parseMatchers(body.matchers ?? '')
  if (!matchers)
    return (
      <Blank state="warning" title={t('alerting.labelsExpected')}>
        {body.matchers}
      </Blank>
    )
  return <Alerts body={body} matchers={matchers} />
}

function Alerts({ body, matchers }: { body: ListBody; matchers: Matcher[] }): JSX.Element {
  const { uid } = useDashboard()
  const filter = {
    'search.rule_name': body.query,
    folder_uid: body.folderUid,
    dashboard_uid: body.ofDashboard ? uid : '',
    matcher: matchers.map((one) => JSON.stringify(one)),
    rule_type: 'alerting',
    limit_alerts: '',
    state: body.states?.some((one) => one === 'normal' || one === 'paused') ? undefined : body.states,
  }
  const rules = useLive((signal) => listRules(filter, signal), POLL_INTERVAL_MS, JSON.stringify(filter))
  if (rules.error) return <Failed error={rules.error} />
  if (!rules.value) return <Loading />
  const groups = groupAlerts(rules.value, body)
  if (body.countOnly)
    return (
      <a class="alert-count" href={url('alerting/list')}>
        {countText(groups.reduce((sum, one) => sum + one.alerts.length, 0))}
      </a>
    )
  if (groups.length === 0) return <Blank state="ok" title={t('alerting.noAlertFits')} />
  return (
    <>
      {groups.slice(0, body.limit).map((group) => (
        <AlertGroupRow key={group.name + group.alerts[0]?.rule.uid} group={group} />
      ))}
      {groups.length > body.limit && <p class="list-none">{t('alerting.andMore', groups.length - body.limit)}</p>}
    </>
  )
}

const Since = ({ at }: { at: number }): JSX.Element => <span class="muted caption nowrap">{at > 0 && lengthText(Date.now() - at)}</span>

function AlertGroupRow({ group }: { group: AlertListGroup }): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  return (
    <details class="alert-heap" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary class="list-item">
        <Icon of={chevronDownIcon} class="i-s" />
        <StateWord {...ruleState(group.state)} />
        <span class="clip grow strong" title={group.name}>
          {group.name}
        </span>
        <span class="count calm">{countText(group.alerts.length)}</span>
        <Since at={group.since} />
      </summary>
      {isOpen &&
        group.alerts.slice(0, MAX_ALERTS).map(({ rule, labels, state, since }, index) => (
          <a key={index} class="list-item" href={ruleUrl(rule.uid)}>
            <StateWord {...ruleState(state)} />
            <span class="clip grow" title={instanceText(labels)}>
              {rule.name} <span class="soft">{instanceText(labels)}</span>
            </span>
            <Since at={since} />
          </a>
        ))}
    </details>
  )
}
