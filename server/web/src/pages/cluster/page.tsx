import type { ComponentType, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { getCluster, getReadiness, isUnwritable, type Cluster } from '../../api/cluster'
import { away } from '../../api/connection'
import { getProblems, type ProblemList } from '../../api/problems'
import { ok } from '../../api/result'
import { Page } from '../../app/page'
import { mayOpen, sessionKnown, settings } from '../../app/session'
import { now, startAge } from '../../dashboards/staleness'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { errorText } from '../../ui/errors'
import { lengthText, numberText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { Menu } from '../../ui/menu'
import { Failed, Loading } from '../../ui/states'
import { useLive, type Live } from '../../ui/uselive'
import { NotPermitted } from '../notpermitted'
import { Crashes } from './crashes'
import { Events } from './events'
import { Jobs } from './jobs'
import { NodesTable } from './nodestable'
import { Problems } from './problems'
import { databaseState, isDatabaseError, isOverdue, markStale } from './status'
import { Topology } from './topology'
import { databaseNow, headline } from './words'
import chevron from 'icon:chevron-down'
import pause from 'icon:pause'
import play from 'icon:play'
import './cluster.css'

const PERIODS = [1, 5, 10, 30]
const USUAL_S = 5
const READINESS_MS = 2000

/** How the nodes are, and what can be done with them. */
export default function ClusterPage(): JSX.Element {
  if (mayOpen('cluster')) return <LiveCluster />
  return (
    <Page name="cluster" state={sessionKnown.value ? 'ready' : 'loading'} title={t('cluster.title')}>
      <div class="page"><div class="page-head"><h1>{t('cluster.title')}</h1></div>{sessionKnown.value && <NotPermitted>{t('cluster.notPermitted')}</NotPermitted>}</div>
    </Page>
  )
}

function LiveCluster(): JSX.Element {
  const [period, setPeriod] = useState(USUAL_S)
  const [live, setLive] = useState(true)
  const data = useLive(getCluster, live ? period * 1000 : 0)
  const ready = data.value !== undefined || data.error !== undefined
  const isCurrent = live && !data.error && !isOverdue(now.value - data.at, period * 1000)
  const name = settings.value?.clusterName
  const title = name ? t('cluster.titleOf', name) : t('cluster.title')
  useEffect(startAge, [])
  return (
    <Page name="cluster" state={ready ? 'ready' : 'loading'} title={title} said={data.value && isCurrent ? data.value.sentence.text : ''}>
      <div class="page">
        <div class="page-head">
          <h1>{title}</h1>
          {data.value && <Age at={data.at} live={live} isCurrent={isCurrent} />}
          <span class="grow" />
          <span class="group">
            <Button icon={live ? pause : play} name={live ? t('cluster.pause') : t('cluster.resumeLive')} onClick={() => setLive(!live)} />
            <Menu label={t('refresh.every')} items={PERIODS.map((one) => ({ label: `${one}\u202fs`, checked: live && one === period, run: () => { setPeriod(one); setLive(true) } }))}
              trigger={(button) => <Button {...button} label={`${period}\u202fs`} after={chevron} name={t('refresh.everyNow', `${period}\u202fs`)} />} />
          </span>
        </div>
        {data.value && data.error?.kind !== 'forbidden' ? <Known report={data.value} data={data} isCurrent={isCurrent} live={live} /> : data.error ? <section class="card"><Failed error={data.error} acts={<Button label={t('states.retry')} onClick={data.again} />} /></section> : <section class="card"><Loading /></section>}
      </div>
    </Page>
  )
}

/** "live, 1 s old"; late data says so in the colour of its state. */
function Age({ at, live, isCurrent }: { at: number; live: boolean; isCurrent: boolean }): JSX.Element {
  const seconds = Math.max(0, Math.round((now.value - at) / 1000))
  if (live && !isCurrent) return <span class="badge degraded">{t('cluster.updatedAgo', lengthText(seconds * 1000))}</span>
  return <span class="soft">{live ? t('cluster.liveAge', numberText(seconds)) : t('cluster.pausedAge', numberText(seconds))}</span>
}

type KnownProps = { report: Cluster; data: Live<Cluster>; isCurrent: boolean; live: boolean }

/** The health as a sentence, or why it is unknown. An outage is left to the banner above all pages. */
function Health({ report, data, isCurrent, live, problems }: KnownProps & { problems: ProblemList | undefined }): JSX.Element | null {
  if (isCurrent) return <Banner {...headline(report.health, problems?.level)}>{report.sentence.text} {problems?.summary}</Banner>
  if (away.value) return null
  if (!live) return <Banner state="unknown" word={t('cluster.pausedWord')}>{t('cluster.paused')}</Banner>
  return (
    <Banner state="degraded" word={t('cluster.oldWord')} act={<Button small label={t('states.retry')} onClick={data.again} />}>
      {data.error ? t('cluster.old', errorText(data.error).title) : t('cluster.overdue')}
    </Banner>
  )
}

function Known(props: KnownProps): JSX.Element {
  const { report, data, isCurrent, live } = props
  const hasHeartbeats = isCurrent && !isUnwritable(report)
  const isFailing = live && (data.error !== undefined || isUnwritable(report))
  const { value: readiness } = useLive(async (signal) => ok(isFailing ? await getReadiness(signal) : undefined), isFailing ? READINESS_MS : 0)
  const problems = useLive(getProblems, isCurrent ? USUAL_S * 1000 : 0, report.sentence.text)
  const hasProblems = isCurrent && !problems.error
  const cluster = hasHeartbeats ? report : markStale(report, readiness)
  const clock = databaseNow(cluster, data.at, now.value)
  return (
    <>
      <Health {...props} problems={hasProblems ? problems.value : undefined} />
      <Topology cluster={cluster} clock={clock} database={databaseState(hasHeartbeats, isCurrent || isDatabaseError(data.error), readiness)} />
      <Problems list={problems.value} clock={clock} isCurrent={hasProblems} onChanged={problems.again} />
      <NodesTable cluster={cluster} clock={clock} isCurrent={hasHeartbeats} onChanged={data.again} />
      <Crashes />
      <div class={`cluster-two${isCurrent ? '' : ' outdated'}`}>
        <Jobs jobs={cluster.jobs} clock={clock} onChanged={data.again} />
        <Events />
      </div>
      <LaterHistory />
    </>
  )
}

/** Charts need the code of panels, which comes behind the facts. */
function LaterHistory(): JSX.Element {
  const [Component, setComponent] = useState<ComponentType | null>(null)
  useEffect(() => { void import('./history').then((module) => setComponent(() => module.History)) }, [])
  return Component ? <Component /> : <section class="card"><Loading /></section>
}
