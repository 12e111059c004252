// The Alertmanager whose alerts and silences a page shows: the built-in one, or the data source that `?alertmanager=` names.
import { createContext, type ComponentChildren, type JSX } from 'preact'
import { useContext, useEffect } from 'preact/hooks'
import { BUILT_IN_ALERTMANAGER } from '../../api/alerting'
import { withQuery } from '../../api/client'
import { navigate, place } from '../../app/router'
import { addedSources, settings } from '../../app/session'
import { can } from '../../queries/sourcetypes'
import { Banner } from '../../ui/banner'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Loading } from '../../ui/states'
import type { SubpageProps } from './subpageprops'

const Selected = createContext<string | undefined>(undefined)

/** The uid of the selected data source, or undefined for the built-in Alertmanager. */
export const useAlertmanager = (): string | undefined => useContext(Selected)

type Props = SubpageProps & { path: string; children: ComponentChildren }

/** Shows the selector above `children`, which start afresh for each selection. */
export function AlertmanagerScope({ path, onReady, children }: Props): JSX.Element {
  const wanted = place.value.query.get('alertmanager') || BUILT_IN_ALERTMANAGER
  const options = [
    { value: BUILT_IN_ALERTMANAGER, text: t('alerting.builtInAlertmanager') },
    ...addedSources.value.filter(({ type }) => can(type, 'alerts')).map(({ uid, name }) => ({ value: uid ?? '', text: name })),
  ]
  // Grafana's links have the name.
  const uid = (options.find(({ value }) => value === wanted) ?? options.find(({ text }) => text === wanted))?.value
  const isUnknown = !uid && settings.value !== undefined
  useEffect(() => void (isUnknown && onReady()), [isUnknown])
  if (isUnknown) options.push({ value: wanted, text: wanted })
  return (
    <div class="stack">
      {options.length > 1 && (
        <div class="alert-fields alert-filters">
          <SelectField
            label={t('alerting.alertmanager')}
            value={uid ?? wanted}
            options={options}
            onValue={(alertmanager) => navigate(withQuery(path, { alertmanager }))}
          />
        </div>
      )}
      {uid ? (
        <Selected.Provider key={uid} value={uid === BUILT_IN_ALERTMANAGER ? undefined : uid}>
          {children}
        </Selected.Provider>
      ) : isUnknown ? (
        <Banner state="down" word={t('error.missing')}>
          {t('alerting.unknownAlertmanager', wanted)}
        </Banner>
      ) : (
        <Loading />
      )}
    </div>
  )
}
