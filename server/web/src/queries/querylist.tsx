import type { ComponentChildren, JSX } from 'preact'
import { useContext, useRef, useState } from 'preact/hooks'
import type { QueryInfo } from '../api/panelview'
import { objectsAt, textAt, type JsonObject } from '../editor/json'
import { nextRefId } from '../pages/alerting/editor/steps'
import { ParsedField } from '../pages/alerting/forms/fields'
import { Button } from '../ui/button'
import { countText } from '../ui/format'
import { t } from '../ui/i18n'
import { MoveButtons, RemoveButton, useRows } from './form/rows'
import { ObjectField, type Editing } from './form/settingfields'
import { languageOf, newQuery } from './languages'
import { expressionOn } from './languages/expression'
import type { QueryLanguage } from './languages/language'
import { QueryEditor } from './queryeditor'
import { QueryScope } from './scope'
import { SourcePicker } from './sourcepicker'
import { EXPRESSION, OTHER_PANEL, sourceBehind, type SourceRef } from './sources'
import { sourceOfTarget, withTargets } from './targets'
import codeIcon from 'icon:code'
import copyIcon from 'icon:copy'
import eyeIcon from 'icon:eye'
import plusIcon from 'icon:plus'
import '../ui/card.css'

type CardProps = Editing & {
  source: SourceRef
  others: string[]
  facts: QueryInfo | undefined
  onRun: () => void
  children: ComponentChildren
}

function NameField({ value: query, onValue, others }: Editing & { others: string[] }): JSX.Element {
  const refId = textAt(query, 'refId')
  return (
    <ParsedField
      label={t('query.name')}
      value={refId}
      show={String}
      parse={(name) => (name && !others.includes(name) ? name : undefined)}
      expected={t('query.nameExpected')}
      onValue={(name) => onValue({ ...query, refId: name }, 'refId')}
    />
  )
}

/** What was written for another kind of source comes back with that kind. */
function useSourceChange({ value: query, onValue }: Editing, source: SourceRef): (datasource: SourceRef) => void {
  const scope = useContext(QueryScope)
  const refId = textAt(query, 'refId')
  const setAside = useRef(new Map<QueryLanguage | undefined, JsonObject>()).current
  return (datasource) => {
    const before = sourceBehind(source, scope)
    // Of a source that is gone the language may be unknown; the chosen one is meant to replace it.
    if (!before.type && !languageOf(before)) return onValue({ ...query, datasource })
    setAside.set(languageOf(before), query)
    onValue({ ...(setAside.get(languageOf(sourceBehind(datasource, scope))) ?? newQuery(datasource, refId, scope)), refId, datasource })
  }
}

function QueryCard({ value: query, onValue, source, others, facts, onRun, children }: CardProps): JSX.Element {
  const scope = useContext(QueryScope)
  const [isJson, setJson] = useState(false)
  const refId = textAt(query, 'refId')
  const chooseSource = useSourceChange({ value: query, onValue }, source)
  return (
    <div class="card listed" role="group" aria-label={t('query.named', refId)}>
      <div class="step-head">
        <NameField value={query} onValue={onValue} others={others} />
        {source.uid === EXPRESSION.uid ? (
          <b>{t('query.expression')}</b>
        ) : (
          <SourcePicker
            value={source}
            variables={scope.variables}
            more={scope.panels.length > 0 ? [OTHER_PANEL] : []}
            onChange={chooseSource}
          />
        )}
        <span class="query-facts clip soft caption">
          {query['hide'] ? t('query.hidden') : facts && t('query.facts', countText(facts.points), Math.round(facts.ms))}
        </span>
        <Button
          kind="ghost"
          small
          icon={eyeIcon}
          name={t('query.hideNamed', refId)}
          aria-pressed={Boolean(query['hide'])}
          onClick={() => onValue({ ...query, hide: !query['hide'] })}
        />
        <Button
          kind="ghost"
          small
          icon={codeIcon}
          name={t('query.inspect', refId)}
          aria-pressed={isJson}
          onClick={() => setJson(!isJson)}
        />
        {children}
      </div>
      <QueryEditor datasource={source} query={query} inputs={others} onChange={onValue} onRun={onRun} />
      {isJson && (
        <div class="step-body code-field">
          <ObjectField value={query} onValue={onValue} />
          {facts && (
            <div class="field">
              <span class="label">{t('query.sentTo', facts.source)}</span>
              <pre class="query-text mono">{facts.text}</pre>
            </div>
          )}
        </div>
      )}
    </div>
  )
}

/** The `targets` of a panel, each with its own data source. `children` stand beside the buttons that add one. */
export function QueryList({
  value: panel,
  onValue,
  facts = [],
  onRun,
  children,
}: Editing & { facts?: QueryInfo[] | undefined; onRun: () => void; children?: ComponentChildren }): JSX.Element {
  const scope = useContext(QueryScope)
  const targets = objectsAt(panel, 'targets')
  const change = (next: JsonObject[], typedAt?: string): void => onValue(withTargets(panel, next), typedAt)
  const rows = useRows(targets, change)
  const names = targets.map((target) => textAt(target, 'refId'))
  const refId = nextRefId(names.map((name) => ({ refId: name })))
  const lastSource =
    targets.map((target) => sourceOfTarget(panel, target)).findLast((source) => source.uid !== EXPRESSION.uid) ?? sourceOfTarget(panel, {})
  return (
    <div ref={rows.box} class="step-list">
      {targets.map((target, at) => {
        const name = textAt(target, 'refId')
        return (
          <QueryCard
            key={at}
            value={target}
            source={sourceOfTarget(panel, target)}
            others={names.toSpliced(at, 1)}
            facts={facts.find((one) => one.refId === name)}
            onRun={onRun}
            onValue={(next, typedAt) => change(targets.with(at, next), typedAt && `targets.${at}.${typedAt}`)}
          >
            <Button
              kind="ghost"
              small
              icon={copyIcon}
              name={t('query.duplicate', name)}
              onClick={() => rows.add({ ...target, refId }, at + 1)}
            />
            <MoveButtons rows={rows} at={at} name={name} />
            <RemoveButton rows={rows} at={at} name={name} />
          </QueryCard>
        )
      })}
      <div class="row wrap">
        <Button class="adds" icon={plusIcon} label={t('query.addQuery')} onClick={() => rows.add(newQuery(lastSource, refId, scope))} />
        <Button
          icon={plusIcon}
          label={t('query.addExpression')}
          onClick={() => rows.add({ refId, datasource: EXPRESSION, ...expressionOn(names.at(-1) ?? 'A') })}
        />
        {children}
      </div>
    </div>
  )
}
