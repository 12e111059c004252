import type { JSX } from 'preact'
import { listRules, MOST_ALERTS, type Alert, type AlertRule } from '../../api/alerting'
import { place, url } from '../../app/router'
import { Banner } from '../../ui/banner'
import { countText, lengthText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Blank } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import type { PartProps } from './page'
import { chosen, Detail, Filter, finds, Labels, Moment, Split, useFilter, NoneFits, NotYet, Outdated, useList } from './parts'
import { instanceState, ruleHealth, ruleState } from './words'

const EVERY_MS = 5000
const WORST_FIRST = ['firing', 'pending', 'inactive']
type Choice = 'all' | 'firing' | 'pending' | 'failing'

const isFailing = (rule: AlertRule): boolean => rule.health.startsWith('err')
const fitsChoice = (rule: AlertRule, choice: Choice): boolean =>
  choice === 'all' || (choice === 'failing' ? isFailing(rule) : rule.state === choice)
const rank = (rule: AlertRule): number => WORST_FIRST.indexOf(rule.state) * 2 + (isFailing(rule) ? 0 : 1)
const countOf = (rule: AlertRule): number => Object.values(rule.totals).reduce((sum, one) => sum + one, 0)

/** Alert rules, the firing ones first, and what is known of the chosen one. */
export function Rules({ onReady, shared }: PartProps & { shared: string | undefined }): JSX.Element {
  const rules = useList(listRules, EVERY_MS, onReady)
  const filter = useFilter<Choice>('all')
  const { text, choice } = filter
  if (!rules.value) return <NotYet list={rules} />

  const all = rules.value
  const uid = shared ?? place.value.query.get('rule') ?? undefined
  const one = all.find((rule) => rule.uid === uid)
  const found = all
    .filter((rule) => fitsChoice(rule, choice) && finds(text, [rule.name, rule.folder, rule.group, ...Object.values(rule.labels)]))
    .toSorted((a, b) => rank(a) - rank(b))
  const count = (of: Choice): string => countText(all.filter((rule) => fitsChoice(rule, of)).length)
  return (
    <Split detail={uid !== undefined && <RuleDetail rule={one} />}>
      <Outdated list={rules} />
      {all.length > 0 && (
        <Filter
          label={t('alerting.searchRules')}
          {...filter}
          choices={[
            { id: 'all', label: t('alerting.all') },
            { id: 'firing', label: `${t('alerting.firing')} ${count('firing')}` },
            { id: 'pending', label: `${t('alerting.pending')} ${count('pending')}` },
            { id: 'failing', label: `${t('alerting.failing')} ${count('failing')}` },
          ]}
        />
      )}
      <section class="card">
        {all.length === 0 ? (
          <Blank state="unknown" title={t('alerting.noRules')}>
            {t('alerting.noRulesDo')}
          </Blank>
        ) : found.length === 0 ? (
          <NoneFits title={t('alerting.noRuleFits')} onClear={filter.clear} />
        ) : (
          <Table label={t('alerting.rules')} columns={ruleColumns(uid)} rows={found} keyOf={(rule) => rule.uid} current={uid} />
        )}
      </section>
    </Split>
  )
}

/** Epoch ms; the API's unset time is none. */
const momentOf = (text: string): number | undefined => {
  const at = Date.parse(text)
  return at > 0 ? at : undefined
}

function RuleDetail({ rule }: { rule: AlertRule | undefined }): JSX.Element {
  if (!rule)
    return (
      <Detail title={t('alerting.rule')} back="alerting/list">
        <Blank state="unknown" title={t('alerting.ruleGone')}>
          {t('alerting.ruleGoneDo')}
        </Blank>
      </Detail>
    )
  const { summary, description } = rule.annotations
  return (
    <Detail title={rule.name} back="alerting/list">
      {rule.lastError && (
        <div class="card-body">
          <Banner state="warning" word={t('alerting.failsWord')}>
            {rule.lastError}
          </Banner>
        </div>
      )}
      {(summary || description) && (
        <p class="card-body">
          {summary}
          {summary && description && <br />}
          {description && <span class="soft">{description}</span>}
        </p>
      )}
      <RuleFacts rule={rule} />
      <Instances rule={rule} />
    </Detail>
  )
}

function Instances({ rule }: { rule: AlertRule }): JSX.Element {
  const columns: Column<Alert>[] = [
    {
      id: 'state',
      title: t('alerting.state'),
      cell: (alert) => {
        const { reason, ...state } = instanceState(alert.state)
        return (
          <>
            <StateWord {...state} />
            {reason && <span class="muted caption"> {reason}</span>}
          </>
        )
      },
    },
    {
      id: 'labels',
      title: t('alerting.instance'),
      cell: (alert) => <Labels of={alert.labels} without={['alertname', 'grafana_folder', ...Object.keys(rule.labels)]} />,
    },
    { id: 'value', title: t('alerting.value'), number: true, cell: (alert) => valueText(alert.value) },
    { id: 'since', title: t('alerting.since'), number: true, hide: 'phone', cell: (alert) => <Moment at={momentOf(alert.activeAt)} /> },
  ]
  const more = countOf(rule) - rule.alerts.length
  return (
    <>
      <h3 class="alert-heading">{t('alerting.instances')}</h3>
      {rule.alerts.length === 0 ? (
        <p class="card-body soft">{t('alerting.noInstances')}</p>
      ) : (
        <Table label={t('alerting.instances')} columns={columns} rows={rule.alerts} keyOf={(alert) => JSON.stringify(alert.labels)} />
      )}
      {more > 0 && rule.alerts.length >= MOST_ALERTS && <p class="card-body caption muted">{t('alerting.moreInstances', more)}</p>}
      {rule.state !== 'inactive' && (
        <div class="card-body">
          <a class="btn" href={url(`alerting/silence/new?matcher=${encodeURIComponent(`alertname=${rule.name}`)}`)}>
            {t('alerting.silenceRule')}
          </a>
        </div>
      )}
    </>
  )
}

/** `1e+00` as a person writes it; a text that is no number as it is. */
export function valueText(value: string): string {
  const number = Number(value)
  return value === '' ? '–' : Number.isFinite(number) ? String(Number(number.toPrecision(6))) : value
}

const ruleColumns = (uid: string | undefined): Column<AlertRule>[] => [
  { id: 'state', title: t('alerting.state'), cell: (rule) => <StateWord {...ruleState(rule)} /> },
  {
    id: 'name',
    title: t('alerting.rule'),
    cell: (rule) => (
      <a class="strong" href={chosen('alerting/list', 'rule', rule.uid)} aria-current={rule.uid === uid ? 'true' : undefined}>
        {rule.name}
      </a>
    ),
  },
  {
    id: 'place',
    title: t('alerting.group'),
    hide: 'phone',
    cell: (rule) => (
      <span class="soft">
        {rule.folder} › {rule.group}
      </span>
    ),
  },
  { id: 'instances', title: t('alerting.instances'), number: true, hide: 'phone', cell: (rule) => countText(countOf(rule)) },
  {
    id: 'evaluated',
    title: t('alerting.evaluated'),
    hide: 'phone',
    cell: (rule) => (
      <span class="soft">
        <Moment at={momentOf(rule.lastEvaluation)} />
      </span>
    ),
  },
  {
    id: 'health',
    title: t('alerting.health'),
    cell: (rule) => (
      <span class="row tight">
        <StateWord {...ruleHealth(rule)} />
        {rule.lastError && <span class="soft alert-note clip hide-narrow">{rule.lastError}</span>}
      </span>
    ),
  },
]

function RuleFacts({ rule }: { rule: AlertRule }): JSX.Element {
  const runbook = rule.annotations['runbook_url']
  return (
    <dl class="kv">
      <dt>{t('alerting.state')}</dt>
      <dd>
        <StateWord {...ruleState(rule)} />
      </dd>
      <dt>{t('alerting.health')}</dt>
      <dd>
        <StateWord {...ruleHealth(rule)} />
      </dd>
      <dt>{t('alerting.group')}</dt>
      <dd>
        {rule.folder} › {rule.group}
      </dd>
      <dt>{t('alerting.evaluatedEvery')}</dt>
      <dd>{lengthText(rule.interval * 1000)}</dd>
      <dt>{t('alerting.firesAfter')}</dt>
      <dd>{lengthText(rule.duration * 1000)}</dd>
      <dt>{t('alerting.evaluated')}</dt>
      <dd>
        <Moment at={momentOf(rule.lastEvaluation)} />
      </dd>
      {Object.keys(rule.labels).length > 0 && (
        <>
          <dt>{t('alerting.labels')}</dt>
          <dd>
            <Labels of={rule.labels} />
          </dd>
        </>
      )}
      {runbook && /^https?:/.test(runbook) && (
        <>
          <dt>{t('alerting.runbook')}</dt>
          <dd>
            <a href={runbook} target="_blank" rel="noreferrer">
              {runbook}
            </a>
          </dd>
        </>
      )}
    </dl>
  )
}
