import { Fragment, type ComponentChildren, type JSX } from 'preact'
import type { AlertRule } from '../../../api/alerting'
import type { Rule, StoredRule } from '../../../api/alertrules'
import { withQuery } from '../../../api/client'
import { url } from '../../../app/router'
import { may } from '../../../app/session'
import { Card } from '../../../ui/card'
import { lengthText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { panelUrl } from '../urls'
import { QueryChart } from '../editor/querychart'
import { isExpression, ownRoutes, queryText, resultOf } from '../editor/steps'
import { expressionText } from '../editor/steplabels'
import { sourceOf, useRouting } from '../forms/choices'
import { secondsOf } from '../forms/durations'
import { shownLabels } from '../labelsets'
import { Labels, Timestamp } from '../parts'
import { ReceiverName } from '../routing/placeholder'
import { ruleHealth } from '../statelabels'
import { allPolicies, treeNameOf } from '../routing/policypaths'

/** The queries and expressions of a rule. */
export function RuleSteps({ rule }: { rule: Rule }): JSX.Element {
  return (
    <Card title={t('alerting.queryAndCondition')}>
      <div class="card-body stack">
        {rule.data.map((step) => (
          <div key={step.refId}>
            <p>
              <span class={step.refId === resultOf(rule) ? 'badge info' : 'badge'}>{step.refId}</span>{' '}
              {isExpression(step) ? (
                expressionText(step)
              ) : (
                <>
                  <span class="soft">{sourceOf(step.datasourceUid).name}</span> <code>{queryText(step)}</code>
                </>
              )}
            </p>
            {!isExpression(step) && may('datasources:query') && <QueryChart rule={rule} step={step} />}
          </div>
        ))}
      </div>
    </Card>
  )
}

function Receivers({ rule }: { rule: Rule }): JSX.Element {
  const [routing, routes] = [useRouting(), ownRoutes(rule)]
  const tree = rule.notification_settings?.policy
  if (tree && routing && !allPolicies(routing.route).some((one) => treeNameOf(one) === tree))
    return <span class="field-error">{t('alerting.treeMissing', tree)}</span>
  if (tree) return <>{t('alerting.treeNamed', tree)}</>
  if (routes.length === 0) return <>{rule.notification_routes ? t('alerting.nobody') : t('alerting.byPolicies')}</>
  return (
    <span class="alert-facts">
      {routes.map((one, index) => (
        <ReceiverName key={index} name={one.receiver} routing={routing} />
      ))}
    </span>
  )
}

export function RuleFacts({
  stored: { rule, intervalSeconds },
  status,
}: {
  stored: StoredRule
  status: AlertRule | undefined
}): JSX.Element {
  const { runbook_url: runbook, summary, description, __dashboardUid__: dashboard, __panelId__: viewPanel, ...others } = rule.annotations
  const [wait, keep] = [secondsOf(rule.for) ?? 0, secondsOf(rule.keep_firing_for ?? '') ?? 0]
  const facts: [string, ComponentChildren][] = [
    [t('alerting.health'), status && <StateWord {...ruleHealth(status)} />],
    [t('alerting.evaluated'), status && <Timestamp at={Date.parse(status.lastEvaluation)} />],
    [
      t('alerting.group'),
      <a href={url(withQuery('alerting/list', { folderUid: rule.folderUID, group: rule.ruleGroup }))}>
        {status?.folder} › {rule.ruleGroup}
      </a>,
    ],
    [t('alerting.evaluatedEvery'), lengthText(intervalSeconds * 1000)],
    [t('alerting.firesAfter'), wait && lengthText(wait * 1000)],
    [t('alerting.keepsFiring'), keep && lengthText(keep * 1000)],
    [t('alerting.metric'), rule.record?.metric],
    [t('alerting.contactPoint'), !rule.record && <Receivers rule={rule} />],
    [t('alerting.labels'), shownLabels(rule.labels).length && <Labels of={rule.labels} />],
    [
      t('alerting.dashboard'),
      dashboard && <a href={panelUrl(dashboard, viewPanel, rule.annotations['__dashboardVariables__'])}>{t('alerting.openPanel')}</a>,
    ],
    [t('alerting.summary'), summary],
    [t('alerting.description'), description],
    [
      t('alerting.runbook'),
      runbook && /^https?:/.test(runbook) ? (
        <a href={runbook} target="_blank" rel="noreferrer">
          {runbook}
        </a>
      ) : (
        runbook
      ),
    ],
    ...shownLabels(others),
  ]
  return (
    <Card title={t('states.details')}>
      <dl class="kv">
        {facts
          .filter(([, fact]) => fact)
          .map(([name, fact]) => (
            <Fragment key={name}>
              <dt>{name}</dt>
              <dd>{fact}</dd>
            </Fragment>
          ))}
      </dl>
    </Card>
  )
}
