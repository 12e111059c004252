import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { objectsAt, textAt, type JsonObject } from '../editor/json'
import { t } from '../ui/i18n'
import type { Editing } from './form/settingfields'
import { languageOf, newQuery } from './languages'
import { QueryScope } from './scope'
import { SourcePicker } from './sourcepicker'
import { EXPRESSION, resolveSource, type SourceRef } from './sources'
import { commonSource, sourceOfTarget, withTargets } from './targets'

/** Changes the data source of all queries of a panel. A query in another language starts empty. */
export function CommonSourcePicker({ value: panel, onValue }: Editing): JSX.Element | null {
  const scope = useContext(QueryScope)
  const targets = objectsAt(panel, 'targets')
  const sources = targets.map((target) => sourceOfTarget(panel, target)).filter((source) => source.uid !== EXPRESSION.uid)
  if (sources.length < 2) return null
  const moved = (target: JsonObject, datasource: SourceRef): JsonObject => {
    const before = resolveSource(sourceOfTarget(panel, target), scope)
    if (before.uid === EXPRESSION.uid) return target
    const fits = [undefined, languageOf(resolveSource(datasource, scope))].includes(languageOf(before))
    return fits ? { ...target, datasource } : newQuery(datasource, textAt(target, 'refId'), scope)
  }
  return (
    <SourcePicker
      label={t('query.commonSource')}
      value={commonSource(sources)}
      variables={scope.variables}
      onChange={(source) =>
        onValue(
          withTargets(
            panel,
            targets.map((target) => moved(target, source)),
          ),
        )
      }
    />
  )
}
