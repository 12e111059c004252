// An external Alertmanager has no rules here, so its alerts are shown in its own groups.
import type { JSX } from 'preact'
import { listFiring, listFiringGroups, type ActiveAlert, type FiringGroup } from '../../../api/alerting'
import { mapResult } from '../../../api/lists'
import type { Result } from '../../../api/result'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import { shownLabels } from '../labelsets'
import { ShowMore } from '../parts'

type Firing = { alerts: ActiveAlert[]; groups?: FiringGroup[] }

/** An alert that is in several groups is listed once in `alerts`. */
export async function loadFiring(signal: AbortSignal, alertmanager: string | undefined): Promise<Result<Firing>> {
  if (!alertmanager) return mapResult(await listFiring(signal), (alerts) => ({ alerts }))
  return mapResult(await listFiringGroups(signal, alertmanager), (groups) => ({
    groups,
    alerts: [...new Map(groups.flatMap(({ alerts }) => alerts).map((alert) => [alert.fingerprint, alert])).values()],
  }))
}

function titleOf({ labels, receiver }: FiringGroup): string {
  const pairs = shownLabels(labels).map((pair) => pair.join('='))
  return `${pairs.join(', ') || t('alerting.ungrouped')} → ${receiver.name}`
}

type Props = { groups: FiringGroup[]; only: ActiveAlert[]; table: (alerts: ActiveAlert[], label: string) => JSX.Element }

/** The groups that contain any of the alerts in `only`. */
export function FiringGroups({ groups, only, table }: Props): JSX.Element {
  const wanted = new Set(only.map((alert) => alert.fingerprint))
  const found = groups
    .map((group) => ({ title: titleOf(group), alerts: group.alerts.filter((alert) => wanted.has(alert.fingerprint)) }))
    .filter(({ alerts }) => alerts.length > 0)
  return (
    <ShowMore of={found}>
      {(shown) =>
        shown.map(({ title, alerts }, index) => (
          <Card key={index} class="alert-firing-group" title={title}>
            {table(alerts, `${t('alerting.alerts')}: ${title}`)}
          </Card>
        ))
      }
    </ShowMore>
  )
}
