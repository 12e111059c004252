import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useId, useState } from 'preact/hooks'
import { findRules, type RuleDraft, type RuleRows } from '../../../api/alertrules'
import { createFolder } from '../../../api/folders'
import { ok } from '../../../api/result'
import { may } from '../../../app/session'
import { can } from '../../../queries/sourcetypes'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Check, TextField } from '../../../ui/field'
import { lengthText } from '../../../ui/format'
import { msg, t } from '../../../ui/i18n'
import { AccessGain } from '../../browse/accessgain'
import { withEmptyOption, contactPointChoices, sourceChoices, sourceOf, useFolders, useRouting } from '../forms/choices'
import { durationOf, secondsOf } from '../forms/durations'
import { DurationField, NumberField, PickField, SecondsField, labelledChoices, type ValueProps } from '../forms/fields'
import { PairFields, Repeated } from '../forms/repeated'
import { FormDialog } from '../../../ui/saving'
import { filterPairs, ORIGIN_LABEL } from '../labelsets'
import { useLoaded } from '../loading'
import { SegmentedControl } from '../parts'
import { GroupingFields } from '../routing/grouping'
import { AnnotationFields } from './annotationfields'
import { AdvancedSteps, SimpleSteps } from './stepfields'
import { fitsSimpleForm, hasPrometheusLabels, ownRoutes, withPrometheusLabels, withRecording } from './steps'
import type { SectionProps } from './sectionprops'
import { TreeField } from '../routing/treefield'

type Folders = ReturnType<typeof useFolders>

const requiredError = (text: string, showErrors: boolean): string | undefined =>
  showErrors && !text.trim() ? t('alerting.nameMissing') : undefined

const Section = ({ title, children }: { title: string; children: ComponentChildren }): JSX.Element => (
  <section class="card alert-section">
    <div class="card-head">
      <h2>{title}</h2>
    </div>
    <div class="card-body stack">{children}</div>
  </section>
)

/** The sections of the rule form. */
export function Sections({
  value: draft,
  onValue,
  folders,
  ...mode
}: ValueProps<RuleDraft> & Pick<SectionProps, 'isAdvanced' | 'showErrors'> & { folders: Folders }): JSX.Element {
  const { rule } = draft
  const isEditedPrometheusRule = rule.data[0]?.refId === 'query' && !fitsSimpleForm(rule)
  const props: SectionProps = { ...mode, rule, change: (part) => onValue({ ...draft, rule: { ...rule, ...part } }) }
  return (
    <>
      <Section title={t('alerting.name')}>
        <NameFields {...props} />
      </Section>
      <Section title={t('alerting.queryAndCondition')}>
        {mode.isAdvanced || isEditedPrometheusRule ? <AdvancedSteps {...props} /> : <SimpleSteps {...props} />}
      </Section>
      <Section title={t('alerting.folderAndLabels')}>
        <LocationFields {...props} folders={folders} />
      </Section>
      <Section title={t('alerting.health')}>
        <GroupFields {...props} value={draft} onValue={onValue} />
        {mode.isAdvanced ? <EvaluationFields {...props} /> : !rule.record && <NoDataField {...props} />}
      </Section>
      {!rule.record && (
        <>
          <Section title={t('alerting.notifications')}>
            <ReceiverFields {...props} />
          </Section>
          <Section title={t('alerting.messageText')}>
            <AnnotationFields {...props} />
          </Section>
        </>
      )}
    </>
  )
}

function NameFields({ rule, change, showErrors }: SectionProps): JSX.Element {
  const { record } = rule
  return (
    <>
      <div class="alert-fields">
        <TextField
          label={t('alerting.name')}
          value={rule.title}
          onValue={(title) => change({ title })}
          error={requiredError(rule.title, showErrors)}
          autocomplete="off"
        />
        <SegmentedControl
          label={t('alerting.kind')}
          choice={record ? 'record' : 'alert'}
          onChoice={(kind) => change(withRecording(rule, kind === 'record'))}
          choices={[
            { id: 'alert', label: t('alerting.alertRule') },
            { id: 'record', label: t('alerting.recordingRule') },
          ]}
        />
      </div>
      {rule.alert_name && <p class="help">{t('alerting.alertName', rule.alert_name)}</p>}
      {record && (
        <div class="alert-fields">
          <TextField
            label={t('alerting.metric')}
            placeholder="job:requests:rate5m"
            value={record.metric}
            onValue={(metric) => change({ record: { ...record, metric } })}
            error={requiredError(record.metric, showErrors)}
            spellcheck={false}
          />
          <PickField
            label={t('alerting.writtenTo')}
            value={record.target_datasource_uid ?? ''}
            onValue={(uid) => change({ record: { ...record, target_datasource_uid: uid || undefined } })}
            options={withEmptyOption(
              t('alerting.default'),
              sourceChoices().filter((one) => can(sourceOf(one.value).type, 'remoteWrite')),
            )}
          />
        </div>
      )}
    </>
  )
}

function LocationFields({ rule, change, showErrors, folders }: SectionProps & { folders: Folders }): JSX.Element {
  const [name, setName] = useState<string>()
  const [formerFolder] = useState(rule.uid ? rule.folderUID : '') // a rule has the readers of its folder
  return (
    <>
      <div class="alert-fields">
        <PickField
          label={t('alerting.folder')}
          help={t('alerting.folderHelp')}
          value={rule.folderUID}
          onValue={(folderUID) => change({ folderUID })}
          options={folders.choices}
          error={showErrors && !rule.folderUID ? t('alerting.folderMissing') : undefined}
        />
        {may('folders:create') && <Button label={t('alerting.newFolder')} onClick={() => setName('')} />}
      </div>
      {formerFolder && rule.folderUID !== formerFolder && <AccessGain moved={{ folders: [formerFolder] }} folderUid={rule.folderUID} />}
      <PairFields
        legend={t('alerting.labels')}
        value={filterPairs(rule.labels, (key) => key !== ORIGIN_LABEL)}
        onValue={(labels) => change({ labels: { ...filterPairs(rule.labels, (key) => key === ORIGIN_LABEL), ...labels } })}
      />
      {(rule.data[0]?.refId === 'query' || hasPrometheusLabels(rule)) && (
        <Check
          label={t('alerting.prometheusLabels')}
          checked={hasPrometheusLabels(rule)}
          onChecked={(isOn) => change(withPrometheusLabels(rule, isOn))}
        />
      )}
      {name !== undefined && (
        <FormDialog
          narrow
          title={t('alerting.newFolder')}
          save={() => createFolder(name.trim(), undefined)}
          onSaved={({ uid }) => {
            folders.again()
            change({ folderUID: uid })
          }}
          onClose={() => setName(undefined)}
        >
          <TextField required label={t('alerting.name')} value={name} onValue={setName} />
        </FormDialog>
      )}
    </>
  )
}

/**
 * The interval belongs to the group. A rule that joins a group takes its interval, and changing the interval shows which other rules are
 * affected.
 */
function GroupFields({ rule, change, showErrors, value: draft, onValue }: SectionProps & ValueProps<RuleDraft>): JSX.Element {
  const id = useId()
  const { folderUID: folderUid, ruleGroup: group } = rule
  const inFolder =
    useLoaded<RuleRows | null>(folderUid, async (signal) => (folderUid ? findRules({ folderUid, limit: 1000 }, signal) : ok(null))).value
      ?.rules ?? []
  const members =
    useLoaded<RuleRows | null>(`${folderUid} ${group}`, async (signal) =>
      folderUid && group ? findRules({ folderUid, group, limit: 2 }, signal) : ok(null),
    ).value?.rules ?? []
  const other = members.find((one) => one.uid !== rule.uid)
  const ownInterval = draft.ownInterval ?? draft.intervalSeconds
  const implied = other?.intervalSeconds ?? ownInterval
  useEffect(() => {
    if (!draft.isIntervalChosen && implied !== draft.intervalSeconds) onValue({ ...draft, intervalSeconds: implied, ownInterval })
  }, [implied])
  return (
    <>
      <div class="alert-fields">
        <TextField
          label={t('alerting.group')}
          list={id}
          value={group}
          onValue={(ruleGroup) => change({ ruleGroup })}
          error={requiredError(group, showErrors)}
          autocomplete="off"
        />
        <SecondsField
          label={t('alerting.evaluatedEvery')}
          {...(!draft.isIntervalChosen && implied !== ownInterval && { help: t('alerting.intervalOfGroup') })}
          value={draft.intervalSeconds}
          onValue={(intervalSeconds) => onValue({ ...draft, intervalSeconds, isIntervalChosen: true })}
        />
        {!rule.record && (
          <SecondsField
            label={t('alerting.firesAfter')}
            help={t('alerting.firesAfterHelp')}
            value={secondsOf(rule.for) ?? 0}
            onValue={(wait) => change({ for: durationOf(wait) })}
          />
        )}
      </div>
      <datalist id={id}>
        {[...new Set(inFolder.map((one) => one.group))].map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      {other && other.intervalSeconds !== draft.intervalSeconds && (
        <Banner state="info" word={t('alerting.intervalSharedWord')}>
          {t('alerting.intervalShared', lengthText(other.intervalSeconds * 1000))}
        </Banner>
      )}
    </>
  )
}

const FAILURE_STATES = { Alerting: msg('alerting.firing'), OK: msg('alerting.normal'), KeepLast: msg('alerting.keepLast') }

const NoDataField = ({ rule, change }: Pick<SectionProps, 'rule' | 'change'>): JSX.Element => (
  <PickField
    label={t('alerting.onNoData')}
    value={rule.noDataState}
    onValue={(noDataState) => change({ noDataState })}
    options={labelledChoices({ NoData: msg('alerting.noData'), ...FAILURE_STATES })}
  />
)

const EvaluationFields = ({ rule, change }: SectionProps): JSX.Element => (
  <>
    {!rule.record && (
      <>
        <div class="alert-fields">
          <DurationField
            label={t('alerting.keepsFiring')}
            placeholder="0s"
            value={rule.keep_firing_for}
            onValue={(keep) => change({ keep_firing_for: keep })}
          />
          <NumberField
            label={t('alerting.missingSeries')}
            value={rule.missing_series_evals_to_resolve ?? 2}
            onValue={(count) => change({ missing_series_evals_to_resolve: count })}
          />
        </div>
        <div class="alert-fields">
          <NoDataField rule={rule} change={change} />
          <PickField
            label={t('alerting.onError')}
            value={rule.execErrState}
            onValue={(execErrState) => change({ execErrState })}
            options={labelledChoices({ Error: msg('alerting.error'), ...FAILURE_STATES })}
          />
        </div>
      </>
    )}
    <Check label={t('alerting.paused')} checked={rule.isPaused ?? false} onChecked={(isPaused) => change({ isPaused })} />
  </>
)

function ReceiverFields({ rule, change, isAdvanced }: SectionProps): JSX.Element {
  const routing = useRouting()
  const own = rule.notification_settings
  if (rule.notification_routes)
    return (
      <Repeated
        legend={t('alerting.contactPoints')}
        add={t('alerting.addPoint')}
        drop={t('alerting.remove')}
        initial={{ receiver: '' }}
        value={ownRoutes(rule)}
        onValue={(routes) => change({ notification_settings: undefined, notification_routes: routes.length > 0 ? routes : undefined })}
      >
        {(route, onRoute) => (
          <PickField
            label={t('alerting.contactPoint')}
            value={route.receiver}
            onValue={(receiver) => onRoute({ ...route, receiver })}
            options={contactPointChoices(routing)}
          />
        )}
      </Repeated>
    )
  return (
    <>
      <PickField
        label={t('alerting.contactPoint')}
        value={own?.receiver ?? ''}
        onValue={(receiver) => change({ notification_settings: receiver ? { ...own, policy: undefined, receiver } : undefined })}
        options={withEmptyOption(t('alerting.byPolicies'), contactPointChoices(routing))}
      />
      {!own?.receiver && (
        <TreeField
          root={routing?.route}
          value={own?.policy ?? ''}
          onValue={(policy) => change({ notification_settings: policy ? { policy } : undefined })}
        />
      )}
      {own?.receiver && isAdvanced && (
        <GroupingFields
          value={own}
          onValue={(next) => change({ notification_settings: next })}
          inherited={routing?.route ?? {}}
          timings={routing?.mute_time_intervals ?? []}
        />
      )}
    </>
  )
}
