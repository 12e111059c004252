import type { JSX } from 'preact'
import type { MissingSource } from '../../api/panelview'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'

export const nameOf = (source: MissingSource): string => source.name || source.type || t('sources.unnamed')

/** Selects a substitute for each data source that the dashboard references but that does not exist. */
export function SourceChoice({
  missing,
  onChange,
}: {
  missing: MissingSource[]
  onChange: (missing: MissingSource[]) => void
}): JSX.Element {
  return (
    <>
      {missing.map((source) => (
        <SelectField
          key={`${source.type} ${source.name}`}
          label={t('sources.insteadOf', nameOf(source))}
          help={source.panels > 0 ? t('dash.panels', source.panels) : undefined}
          value={source.uid}
          disabled={source.candidates.length === 0}
          onValue={(uid) => onChange(missing.map((one) => (one === source ? { ...one, uid } : one)))}
          options={[
            ...(source.uid
              ? []
              : [{ value: '', text: source.candidates.length > 0 ? t('import.choose') : t('import.noSource', source.type) }]),
            ...source.candidates.map(({ uid, name }) => ({ value: uid, text: name })),
          ]}
        />
      ))}
    </>
  )
}
