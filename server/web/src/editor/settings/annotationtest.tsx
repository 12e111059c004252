import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Annotation, AnnotationsLine } from '../../api/panelview'
import { ok, type Result } from '../../api/result'
import { reader } from '../../app/session'
import { shownValues } from '../../dashboards/bar/optionspath'
import { useDashboard } from '../../dashboards/context'
import type { DashboardModel } from '../../dashboards/dashboardmodel'
import { dateTimeText } from '../../dashboards/time/zone'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { FormError, useSending, validationFailure } from '../../ui/saving'
import { settingsOf, variablesAt, type DashboardDraft } from '../document/dashboarddraft'
import { useEditing } from '../editing'
import type { JsonObject } from '../json'
import { createPreviewRequest } from '../livepanels'

const MAX_SHOWN = 5

async function findEvents(annotation: JsonObject, draft: DashboardDraft, model: DashboardModel): Promise<Result<Annotation[]>> {
  const list = [
    { builtIn: 1, enable: false },
    { ...annotation, enable: true, filter: undefined },
  ]
  const dashboard = {
    ...settingsOf(draft),
    uid: model.uid,
    schemaVersion: 39,
    templating: { list: variablesAt(draft, []) },
    annotations: { list },
  }
  const view = { ...model.range.peek(), ...reader.peek(), variables: shownValues(model) }
  const lines: AnnotationsLine[] = []
  const end = await createPreviewRequest(() => dashboard)(
    view,
    (line) => line.kind === 'annotations' && lines.push(line),
    new AbortController().signal,
  )
  if (end.kind !== 'end') return validationFailure(end.kind === 'refused' ? end.message : t('error.unreachable'))
  const problem = lines[0]?.notices?.[0]?.text
  return problem ? validationFailure(problem) : ok(lines[0]?.items ?? [])
}

/** Runs an annotation query over the dashboard's time range, and lists its first events. */
export function AnnotationTest({ annotation }: { annotation: JsonObject }): JSX.Element {
  const [{ draft }, model, { busy, error, send }] = [useEditing(), useDashboard(), useSending()]
  const [events, setEvents] = useState<Annotation[]>()
  return (
    <div class="stack" role="status">
      <div class="row">
        <Button label={t('edit.testQuery')} busy={busy} onClick={() => send(findEvents(annotation, draft.peek(), model), setEvents)} />
        {events && !error && <span class="soft">{t('edit.eventsFound', events.length)}</span>}
      </div>
      <FormError error={error} />
      {!error &&
        events?.slice(0, MAX_SHOWN).map(({ time, title, text, tags = [] }, at) => (
          <p key={at} class="caption clip">
            {[dateTimeText(time, model.zone.value), title, text, tags.join(', ')].filter(Boolean).join(' · ')}
          </p>
        ))}
    </div>
  )
}
