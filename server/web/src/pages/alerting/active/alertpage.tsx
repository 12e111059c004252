import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { explainAlert, listTransitions, type AlertExplanation } from '../../../api/alerthistory'
import { findFiring, listFiring, saveSilence, type ActiveAlert } from '../../../api/alerting'
import { getRule, type Rule } from '../../../api/alertrules'
import { ok } from '../../../api/result'
import { place } from '../../../app/router'
import { may, user } from '../../../app/session'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { lengthText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { FormError, useSending } from '../../../ui/saving'
import { Blank } from '../../../ui/states'
import { toast } from '../../../ui/toast'
import { useData, type Data } from '../../../ui/usedata'
import { QueryChart } from '../editor/querychart'
import { isExpression } from '../editor/steps'
import { hasRule, instanceText, RULE_LABELS, shownLabels } from '../labelsets'
import { usePolled } from '../loading'
import { matcherOf, matcherText } from '../matchers'
import { Labels, ListPlaceholder, RequestState, Timestamp, useList } from '../parts'
import { ExplainedReceivers } from '../rulenotifications'
import { endState, instanceState, measuredText } from '../statelabels'
import type { SubpageProps } from '../subpageprops'
import { alertUrl, panelUrl, ruleUrl, silencedLabels, silenceUrl } from '../urls'
import { AcknowledgeForm } from './acknowledge'
import { isSilenced, SuppressionBadges } from './badges'

const POLL_INTERVAL_MS = 5000
const HOUR = 3_600_000
const SILENCE_DURATIONS = [HOUR, 4 * HOUR, 24 * HOUR]
const MOST_LABELS_ON_TOP = 4
const POSTED = '(received)'

/** The page of one alert, whose fingerprint is `uid`. What somebody on call needs first fits on the screen of a phone. */
export function AlertPage({ uid, onReady }: SubpageProps & { uid: string }): JSX.Element {
  const linkedRule = place.value.query.get('rule')
  const firing = useList((signal) => findFiring(uid, signal), POLL_INTERVAL_MS, onReady)
  const alert = firing.value?.find((one) => !linkedRule || one.ruleUid === linkedRule)
  const ruleUid = linkedRule ?? alert?.ruleUid ?? POSTED
  const explained = usePolled((signal) => explainAlert(ruleUid, uid, signal), POLL_INTERVAL_MS, ruleUid + String(alert?.status.silencedBy))
  const past = explained.value?.[0]
  const labels = alert?.labels ?? past?.labels
  const reason = past?.reason ?? ''
  const stored = useData(ruleUid, (signal) => (hasRule({ ruleUid }) ? getRule(ruleUid, signal) : Promise.resolve(ok(undefined))))
  const isRuleGone = reason === 'RuleDeleted' || stored.error?.kind === 'missing'
  const filter = silencedLabels(ruleUid, labels ?? {}).map(([name, value]) => matcherText(matcherOf([name, '=', value])))
  const covered =
    usePolled((signal) => (labels ? listFiring(signal, filter) : Promise.resolve(ok([]))), POLL_INTERVAL_MS, filter.join()).value ?? []
  // Once it has resolved, an alert whose rule has chosen another policy tree gets another fingerprint.
  const successor =
    !alert && labels && covered.find((one) => one.fingerprint !== uid && instanceText(one.labels) === instanceText(labels))?.fingerprint
  useEffect(() => {
    if (successor && firing.value) location.replace(alertUrl({ ruleUid, fingerprint: successor }))
  }, [successor, !firing.value])
  if (!firing.value || (!alert && !explained.value && !explained.error)) return <ListPlaceholder list={firing} />
  if (!labels)
    return explained.error && explained.error.kind !== 'missing' ? (
      <ListPlaceholder list={explained} />
    ) : (
      <section class="card">
        <Blank state="unknown" title={t('alerting.linkedGone')} />
      </section>
    )
  const state = past?.state ?? 'Alerting'
  const hasManyLabels = shownLabels(labels, RULE_LABELS).length > MOST_LABELS_ON_TOP
  return (
    <div class="stack">
      <section class="card card-body stack">
        <div class="row wrap">
          <h2 class="alert-title">{labels['alertname'] ?? t('alerting.alert')}</h2>
          <StateWord {...(state === 'Normal' ? endState(reason) : instanceState(state))} />
          <span class="soft">
            <Timestamp at={alert ? Date.parse(alert.startsAt) : past?.since} />
          </span>
          {alert && <SuppressionBadges alert={alert} />}
        </div>
        {!alert && past?.reason === 'Updated' && <Successor of={past} rule={stored.value?.rule} />}
        {alert && <Problem alert={alert} />}
        {!hasManyLabels && <Labels of={labels} without={RULE_LABELS} />}
        {alert?.canSilence && <Actions alert={alert} onChanged={firing.again} />}
        {alert?.canSilence && !isSilenced(alert) && covered.length > 1 && (
          <p class="soft">{t('alerting.silenceCoversOthers', String(covered.length - 1))}</p>
        )}
        <RequestState to={explained}>{() => past && <ExplainedReceivers of={past} />}</RequestState>
        {!isRuleGone && <Links ruleUid={ruleUid} alert={alert} />}
        {hasManyLabels && <Labels of={labels} without={RULE_LABELS} />}
      </section>
      {hasRule({ ruleUid }) && !isRuleGone && may('datasources:query') && <Graphs stored={stored} labels={labels} />}
      {alert && <Annotations alert={alert} />}
    </div>
  )
}

/** The alert that the edited rule makes of the same series. Its change of state has ended this one. */
function Successor({ of, rule }: { of: AlertExplanation; rule: Rule | undefined }): JSX.Element | undefined {
  const changes = useData(String(of.since), (signal) => listTransitions({ rule: of.ruleUid, from: of.since - 1, to: of.since + 1 }, signal))
  const ofRule = [...RULE_LABELS, ...Object.keys(rule?.labels ?? {})]
  const next = changes.value?.find(
    (one) => one.reason !== 'Updated' && shownLabels(one.labels, ofRule).every(([name, value]) => of.labels[name] === value),
  )
  return next && <a href={alertUrl(next)}>{`${t('alerting.replaced')} → ${next.labels['alertname']}`}</a>
}

function Problem({ alert: { annotations, measured } }: { alert: ActiveAlert }): JSX.Element {
  const value = Object.keys(measured).length > 0 && `${t('alerting.value')}: ${measuredText(measured)}`
  return (
    <p>
      <b class="strong">{annotations['Error'] ?? annotations['summary'] ?? annotations['description'] ?? annotations['message']}</b>{' '}
      <span class="soft">{value}</span>
    </p>
  )
}

function Actions({ alert, onChanged }: { alert: ActiveAlert; onChanged: () => void }): JSX.Element {
  const [isAcknowledging, setAcknowledging] = useState(false)
  const { busy, error, send } = useSending()
  const silence = (length: number): void =>
    send(
      saveSilence({
        matchers: silencedLabels(alert.ruleUid, alert.labels).map(([name, value]) => matcherOf([name, '=', value])),
        startsAt: alert.startsAt, // the server moves a past start to its own present
        endsAt: new Date(Date.now() + length).toISOString(),
        createdBy: user.value?.login ?? '',
        comment: t('alerting.silencedOnPage'),
      }),
      () => {
        toast(t('alerting.silenceMade'))
        onChanged()
      },
    )
  return (
    <>
      <div class="row wrap">
        {!alert.acknowledged && <Button kind="primary" label={t('alerting.acknowledge')} onClick={() => setAcknowledging(true)} />}
        {!isSilenced(alert) &&
          SILENCE_DURATIONS.map((length) => (
            <Button key={length} busy={busy} label={t('alerting.silenceFor', lengthText(length))} onClick={() => silence(length)} />
          ))}
      </div>
      <FormError error={error} />
      {isAcknowledging && <AcknowledgeForm alert={alert} onClose={() => setAcknowledging(false)} onSaved={onChanged} />}
    </>
  )
}

function Links({ ruleUid, alert }: { ruleUid: string; alert: ActiveAlert | undefined }): JSX.Element {
  const { __dashboardUid__: dashboard, __panelId__: panel, __dashboardVariables__: variables, ...annotations } = alert?.annotations ?? {}
  const external: [string, string | undefined][] = [
    [t('alerting.runbook'), annotations['runbook_url']],
    [t('alerting.openSource'), annotations['__generatorURL__']],
  ]
  return (
    <p class="alert-facts">
      {external.map(
        ([name, target]) =>
          target &&
          /^https?:/.test(target) && (
            <a key={name} href={target} target="_blank" rel="noreferrer">
              {name}
            </a>
          ),
      )}
      {dashboard && <a href={panelUrl(dashboard, panel, variables)}>{t('alerting.openPanel')}</a>}
      {hasRule({ ruleUid }) && <a href={ruleUrl(ruleUid)}>{t('alerting.openRule')}</a>}
      {alert?.canSilence && <a href={silenceUrl(ruleUid, alert.labels)}>{t('alerting.otherSilence')}</a>}
    </p>
  )
}

function Graphs({ stored, labels }: { stored: Data<{ rule: Rule } | undefined>; labels: Record<string, string> }): JSX.Element {
  return (
    <section class="card card-body stack">
      <RequestState to={stored}>
        {(found) =>
          found?.rule.data
            .filter((step) => !isExpression(step))
            .map((step) => <QueryChart key={step.refId} rule={found.rule} step={step} only={labels} />)
        }
      </RequestState>
    </section>
  )
}

function Annotations({ alert }: { alert: ActiveAlert }): JSX.Element | null {
  const shown = shownLabels(alert.annotations, ['summary', 'runbook_url'])
  return shown.length === 0 ? null : (
    <Card title={t('states.details')}>
      <dl class="kv">{shown.flatMap(([name, text]) => [<dt key={name}>{name}</dt>, <dd key={`${name}:`}>{text}</dd>])}</dl>
    </Card>
  )
}
