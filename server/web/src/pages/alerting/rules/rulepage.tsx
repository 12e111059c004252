import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listRules, type AlertRule } from '../../../api/alerting'
import { deleteRule, editRules, getRule, listVersions, type Revision, type Rule } from '../../../api/alertrules'
import { withQuery } from '../../../api/client'
import { ok } from '../../../api/result'
import { navigate, url } from '../../../app/router'
import { may } from '../../../app/session'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { Blank } from '../../../ui/states'
import { useData } from '../../../ui/usedata'
import type { Live } from '../../../ui/uselive'
import { silenceUrl } from '../urls'
import { confirmDelete, reportResult } from '../../../ui/saving'
import { RULE_LABELS } from '../labelsets'
import { usePolled } from '../loading'
import type { SubpageProps } from '../subpageprops'
import { RequestState, ListPlaceholder, Provisioned, useList } from '../parts'
import { withLocalTimes } from '../localtimes'
import { NobodyNotified, RuleNotifications } from '../rulenotifications'
import { ruleState } from '../statelabels'
import { RuleFacts, RuleSteps } from './facts'
import { Instances } from './instances'
import { Timeline } from './timeline'
import { Versions } from './versions'
import { ExportMenu } from '../exportmenu'

const POLL_INTERVAL_MS = 5000

export function RuleMissing({ list }: { list: Live<unknown> }): JSX.Element {
  if (list.error?.kind !== 'missing') return <ListPlaceholder list={list} />
  return (
    <section class="card">
      <Blank state="unknown" title={t('alerting.ruleGone')}>
        {t('alerting.ruleGoneDo')}
      </Blank>
    </section>
  )
}

function stateOf(rule: Rule, status: AlertRule): string {
  if (rule.isPaused) return 'paused'
  if (status.state !== 'inactive') return status.state
  if (status.late && status.health === 'unknown') return 'late'
  if (['error', 'nodata', 'unknown'].includes(status.health)) return status.health
  return rule.record ? 'recording' : 'normal'
}

type ProblemsProps = { uid: string; status: AlertRule | undefined; unknownMetrics: { notice: string }[] }

function Problems({ uid, status, unknownMetrics }: ProblemsProps): JSX.Element {
  return (
    <>
      {status?.lastError && (
        <Banner state="warning" word={status.health === 'error' ? t('alerting.failsWord') : t('notice.warning')}>
          {status.lastError}
        </Banner>
      )}
      {unknownMetrics.map(({ notice }) => (
        <Banner key={notice} state="warning" word={t('alerting.unknownMetric')}>
          {withLocalTimes(notice)}
        </Banner>
      ))}
      {status?.state === 'firing' && <NobodyNotified uid={uid} />}
    </>
  )
}

/** The page of one rule: its state, history, notifications and versions. */
export function RulePage({ uid, onReady }: SubpageProps & { uid: string }): JSX.Element {
  const stored = useList((signal) => getRule(uid, signal), POLL_INTERVAL_MS, onReady)
  const live = usePolled((signal) => listRules({ rule_uid: uid }, signal), POLL_INTERVAL_MS)
  const versions = useData<Revision[] | undefined>(String(stored.value?.version), async (signal) =>
    stored.value ? listVersions(uid, signal) : ok(undefined),
  )
  const createdAt = versions.value?.find((one) => one.version === 1)?.updatedAt ?? 0
  const [at, setAt] = useState<number>()
  if (!stored.value || stored.error?.kind === 'missing') return <RuleMissing list={stored} />
  const { rule, canEdit } = stored.value
  const status = live.value?.find((one) => one.uid === uid)
  const canSilence = stored.value.canSilence || canEdit
  const common = [...RULE_LABELS, ...Object.keys(rule.labels).filter((name) => !rule.labels[name]?.includes('{{'))]
  return (
    <div class="stack">
      <div class="row wrap">
        <h2 class="alert-title">{rule.title}</h2>
        {status && <StateWord {...ruleState(stateOf(rule, status))} />}
        <Provisioned by={rule.provenance} />
        <span class="grow" />
        {canSilence && !rule.record && (
          <a class="btn" href={silenceUrl(uid)}>
            {t('alerting.silenceRule')}
          </a>
        )}
        {may('alert.rules:create') && (
          <a class="btn" href={url(withQuery('alerting/new', { copyFrom: uid }))}>
            {t('alerting.duplicate')}
          </a>
        )}
        <ExportMenu of="rules" ruleUid={uid} />
        {canEdit && <Actions uid={uid} rule={rule} onChanged={stored.again} />}
      </div>
      <Problems uid={uid} status={status} unknownMetrics={stored.value.unknownMetrics} />
      <div class="alert-columns">
        <div class="stack">
          {!rule.record && (
            <>
              <Card title={t('alerting.instances')}>
                <RequestState to={live.value ? { ...live, error: undefined } : live}>
                  {() => <Instances uid={uid} status={status} common={common} canSilence={canSilence} />}
                </RequestState>
              </Card>
              <Timeline uid={uid} createdAt={createdAt} alerts={status?.alerts ?? []} common={common} onSelectTime={setAt} />
              <RuleNotifications uid={uid} common={common} value={at} onValue={setAt} />
            </>
          )}
          <Versions uid={uid} versions={versions} canEdit={canEdit} onRestored={stored.again} />
        </div>
        <div class="stack">
          <RuleSteps rule={rule} />
          <RuleFacts stored={stored.value} status={status} />
        </div>
      </div>
    </div>
  )
}

function Actions({ uid, rule, onChanged }: { uid: string; rule: Rule; onChanged: () => void }): JSX.Element {
  const drop = async (): Promise<void> => {
    if (await confirmDelete(rule.title, t('alerting.deleteRuleEffect')))
      await reportResult(deleteRule(uid), t('alerting.inBin'), () => navigate('alerting/list'))
  }
  return (
    <>
      <Button
        label={rule.isPaused ? t('alerting.resume') : t('alerting.pause')}
        onClick={() => void reportResult(editRules({ uids: [uid], paused: !rule.isPaused }), t('alerting.saved'), onChanged)}
      />
      <Button label={t('alerting.delete')} onClick={() => void drop()} />
      <a class="btn primary" href={url(`alerting/${encodeURIComponent(uid)}/edit`)}>
        {t('alerting.edit')}
      </a>
    </>
  )
}
