import type { JSX } from 'preact'
import type { LabelSet } from '../../../api/alertcalls'
import { getDashboard, type StoredDashboard } from '../../../api/dashboards'
import { ok } from '../../../api/result'
import { search } from '../../../api/search'
import { TextField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { withEmptyOption } from '../forms/choices'
import { TextAreaField, PickField, type ValueProps } from '../forms/fields'
import { PairFields } from '../forms/repeated'
import { filterPairs } from '../labelsets'
import { useLoaded } from '../loading'
import type { SectionProps } from './sectionprops'
import { storedPanels } from './storedpanels'

const WITH_FIELDS = new Set(['summary', 'description', 'runbook_url', '__dashboardUid__', '__panelId__', '__dashboardVariables__'])

/** The annotations of a rule. */
export function AnnotationFields({ rule: { annotations }, change, isAdvanced }: SectionProps): JSX.Element {
  const set = (part: LabelSet): void => change({ annotations: filterPairs({ ...annotations, ...part }, (_, text) => text !== '') })
  const edits = (name: string): ValueProps<string> => ({ value: annotations[name] ?? '', onValue: (text) => set({ [name]: text }) })
  return (
    <>
      <TextAreaField prose label={t('alerting.summary')} help={t('alerting.summaryHelp')} {...edits('summary')} />
      <TextAreaField prose label={t('alerting.description')} {...edits('description')} />
      <TextField label={t('alerting.runbookAddress')} {...edits('runbook_url')} />
      {isAdvanced && (
        <>
          <PanelLink
            dashboard={{
              ...edits('__dashboardUid__'),
              onValue: (uid) => set({ __dashboardUid__: uid, __panelId__: '', __dashboardVariables__: '' }),
            }}
            panel={edits('__panelId__')}
          />
          <PairFields
            legend={t('alerting.annotations')}
            noun={t('alerting.annotation')}
            add={t('alerting.addAnnotation')}
            value={filterPairs(annotations, (name) => !WITH_FIELDS.has(name))}
            onValue={(others) => change({ annotations: { ...others, ...filterPairs(annotations, (name) => WITH_FIELDS.has(name)) } })}
          />
        </>
      )}
    </>
  )
}

function PanelLink({ dashboard, panel }: { dashboard: ValueProps<string>; panel: ValueProps<string> }): JSX.Element {
  const hits = useLoaded('dashboards', (signal) => search({ type: 'dash-db', limit: 5000 }, signal)).value ?? []
  const stored = useLoaded<StoredDashboard | null>(dashboard.value, async (signal) =>
    dashboard.value ? getDashboard(dashboard.value, signal) : ok(null),
  ).value
  return (
    <div class="alert-fields">
      <PickField
        label={t('alerting.dashboard')}
        {...dashboard}
        options={withEmptyOption(
          t('alerting.none'),
          hits.map((hit) => ({ value: hit.uid, text: hit.title })),
        )}
      />
      {dashboard.value && (
        <PickField
          label={t('alerting.panel')}
          {...panel}
          options={storedPanels(stored?.dashboard ?? {}).map(({ id, title }) => ({ value: String(id), text: String(title || id) }))}
        />
      )}
    </div>
  )
}
