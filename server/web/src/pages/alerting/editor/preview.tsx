import type { JSX } from 'preact'
import { findRouteMatches, type RouteRequest, type RouteMatch } from '../../../api/alertrouting'
import { previewRule, type Preview, type Rule } from '../../../api/alertrules'
import { ok, type Result } from '../../../api/result'
import { Banner } from '../../../ui/banner'
import { Card } from '../../../ui/card'
import { countText } from '../../../ui/format'
import { t } from '../../../ui/i18n'
import { useDebouncedRequest } from '../../../ui/typing'
import { useRouting } from '../forms/choices'
import { RULE_LABELS } from '../labelsets'
import { RequestState, Rows } from '../parts'
import { RouteMatches } from '../routing/grouping'
import { instanceColumns } from '../rules/instancecolumns'
import { QueryChart } from './querychart'
import { StepResults } from './stepresults'
import { hasPrometheusLabels, isExpression, isQueryEmpty, lacksThreshold, ownRoutes } from './steps'

/** The maximum number of alerts whose routing is previewed. Each needs one request. */
const MAX_ROUTED = 10

async function findAllRouteMatches(requests: RouteRequest[], signal: AbortSignal): Promise<Result<RouteMatch[]>> {
  const routeMatches = new Map<string, RouteMatch>()
  for (const response of await Promise.all(requests.map((one) => findRouteMatches(one, signal)))) {
    if (!response.ok) return response
    for (const routeMatch of response.value) routeMatches.set(`${routeMatch.path} ${routeMatch.receiver}`, routeMatch)
  }
  return ok([...routeMatches.values()])
}

function routeRequests(rule: Rule, instances: Preview['instances']): RouteRequest[] {
  const alerts = (instances.length > 0 ? instances.slice(0, MAX_ROUTED) : [rule]).map(({ labels }) => ({
    labels: { alertname: rule.alert_name ?? rule.title, ...labels },
    ruleUid: rule.uid,
    notification_settings: rule.notification_settings,
    folderUid: hasPrometheusLabels(rule) ? '' : rule.folderUID, // the server adds the folder label, which may be a path
  }))
  const own = ownRoutes(rule).map((route) => ({ labels: {}, ...alerts[0], notification_settings: route }))
  return own.length > 0 || rule.notification_routes ? own : alerts
}

/** Previews the current result of the edited rule, and the contact points that would be notified. */
export function RulePreview({ rule }: { rule: Rule }): JSX.Element {
  const queries = rule.data.filter((step) => !isExpression(step))
  const title = rule.title || t('alerting.newRule')
  const preview = useDebouncedRequest<Rule, Preview | null>({ ...rule, title }, async (requested, signal) =>
    rule.record || queries.some(isQueryEmpty) || rule.data.some(lacksThreshold) ? ok(null) : previewRule(requested, signal),
  )
  const instances = preview.value?.instances ?? []
  const routeMatches = useDebouncedRequest(routeRequests({ ...rule, title }, instances), findAllRouteMatches)
  const routing = useRouting()
  const firing = instances.filter((one) => one.state.startsWith('Alerting') || one.state.startsWith('Pending')).length
  return (
    <div class="stack alert-beside">
      <Card
        title={t('alerting.preview')}
        aside={
          <span class="soft" aria-live="polite">
            {instances.length > 0 && !preview.error && t('alerting.wouldFire', countText(firing), countText(instances.length))}
          </span>
        }
      >
        {queries.map((step) => (
          <div key={step.refId} class="card-body">
            {queries.length > 1 && <span class="badge">{step.refId}</span>}
            <QueryChart rule={rule} step={step} />
          </div>
        ))}
        {preview.value && !preview.error && <StepResults of={preview.value} />}
        <RequestState to={preview}>
          {(found) =>
            found &&
            (found.error ? (
              <Banner state="warning" word={t('alerting.failsWord')}>
                {found.error}
              </Banner>
            ) : (
              <div class="alert-scroll" tabIndex={0}>
                <Rows label={t('alerting.instances')} rows={instances} none={t('panel.noData')} columns={instanceColumns(RULE_LABELS)} />
              </div>
            ))
          }
        </RequestState>
      </Card>
      {!rule.record && (
        <Card
          title={t('alerting.whoIsNotified')}
          aside={instances.length > MAX_ROUTED && <span class="soft caption">{t('alerting.ofFirst', MAX_ROUTED)}</span>}
        >
          <RequestState to={routeMatches}>
            {(found) =>
              found.length > 0 ? <RouteMatches of={found} routing={routing} /> : <p class="card-body soft">{t('alerting.nobody')}</p>
            }
          </RequestState>
        </Card>
      )}
    </div>
  )
}
