import type { ComponentChildren, JSX } from 'preact'
import { useContext, useRef, useState } from 'preact/hooks'
import { objectsAt, textAt, type JsonObject } from '../editor/json'
import { nextRefId } from '../pages/alerting/editor/steps'
import { ParsedField } from '../pages/alerting/forms/fields'
import { Button } from '../ui/button'
import { countText } from '../ui/format'
import { t } from '../ui/i18n'
import { reportInvalidField } from './form/invalid'
import { MoveButtons, RemoveButton, useRows } from './form/rows'
import { ObjectField, type Editing } from './form/settingfields'
import { languageOf, newQuery, queryTextOf } from './languages'
import { expressionOn } from './languages/expression'
import type { QueryLanguage } from './languages/language'
import type { QueryFacts } from './preview'
import { QueryEditor } from './queryeditor'
import { QueryScope } from './scope'
import { SourcePicker } from './sourcepicker'
import { EXPRESSION, OTHER_PANEL, resolveSource, type SourceRef } from './sources'
import { sourceOfTarget, withTargets } from './targets'
import chevronDownIcon from 'icon:chevron-down'
import codeIcon from 'icon:code'
import copyIcon from 'icon:copy'
import eyeIcon from 'icon:eye'
import plusIcon from 'icon:plus'
import '../ui/card.css'

type CardProps = Editing & {
  source: SourceRef
  others: string[]
  facts: QueryFacts | undefined
  isFolded: boolean
  onFold: (isFolded: boolean) => void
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

/** Remembers the query for each data source type, and restores it when the user switches back. */
function useSourceChange({ value: query, onValue }: Editing, source: SourceRef): (datasource: SourceRef) => void {
  const scope = useContext(QueryScope)
  const refId = textAt(query, 'refId')
  const setAside = useRef(new Map<QueryLanguage | undefined, JsonObject>()).current
  return (datasource) => {
    const before = resolveSource(source, scope)
    // The language of a deleted data source may be unknown. Assume that the selected one replaces it.
    if (!before.type && !languageOf(before)) return onValue({ ...query, datasource })
    setAside.set(languageOf(before), query)
    onValue({ ...(setAside.get(languageOf(resolveSource(datasource, scope))) ?? newQuery(datasource, refId, scope)), refId, datasource })
  }
}

const SUMMARY_MEMBERS = 'expression query service metricName url urlPath measurement filters alias scenarioId queryType'.split(' ')

/** What stands for a collapsed query. */
export const summaryOf = (query: JsonObject): string =>
  queryTextOf(query) || SUMMARY_MEMBERS.map((member) => textAt(query, member)).find(Boolean) || ''

const factsText = ({ points, ms }: QueryFacts): string =>
  points === undefined ? t('query.took', Math.round(ms)) : t('query.facts', countText(points), Math.round(ms))

function QuerySummary({ value: query, source, facts, isFolded }: Pick<CardProps, 'value' | 'source' | 'facts' | 'isFolded'>): JSX.Element {
  const text = isFolded && summaryOf({ ...query, datasource: source })
  return (
    <span class="query-facts clip soft caption" title={text || undefined}>
      {query['hide'] && `${t('query.hidden')} `}
      {text ? <code>{text}</code> : !query['hide'] && facts && factsText(facts)}
    </span>
  )
}

function QueryJson({ facts, ...editing }: Editing & Pick<CardProps, 'facts'>): JSX.Element {
  return (
    <div class="step-body code-field">
      <ObjectField {...editing} />
      {facts && (
        <div class="field">
          <span class="label">{t('query.sentTo', facts.source)}</span>
          <pre class="query-text mono">{facts.text}</pre>
        </div>
      )}
    </div>
  )
}

function QueryCard({ value: query, onValue, source, others, facts, isFolded, onFold, onRun, children }: CardProps): JSX.Element {
  const scope = useContext(QueryScope)
  const [isJson, setJson] = useState(false)
  const refId = textAt(query, 'refId')
  const chooseSource = useSourceChange({ value: query, onValue }, source)
  return (
    <div class="card listed" role="group" aria-label={t('query.named', refId)}>
      <div class="step-head">
        <Button
          kind="ghost"
          small
          class="folds"
          icon={chevronDownIcon}
          name={isFolded ? t('query.expand', refId) : t('query.collapse', refId)}
          aria-expanded={!isFolded}
          onClick={(event) => (isFolded || !reportInvalidField(event.currentTarget.closest('.card'))) && onFold(!isFolded)}
        />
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
        <QuerySummary value={query} source={source} facts={facts} isFolded={isFolded} />
        <Button
          kind="ghost"
          small
          icon={eyeIcon}
          name={t('query.hideNamed', refId)}
          aria-pressed={Boolean(query['hide'])}
          onClick={() => onValue({ ...query, hide: !query['hide'] })}
        />
        {!isFolded && (
          <Button
            kind="ghost"
            small
            icon={codeIcon}
            name={t('query.inspect', refId)}
            aria-pressed={isJson}
            onClick={() => setJson(!isJson)}
          />
        )}
        {children}
      </div>
      {!isFolded && <QueryEditor datasource={source} query={query} inputs={others} onChange={onValue} onRun={onRun} />}
      {!isFolded && isJson && <QueryJson value={query} onValue={onValue} facts={facts} />}
    </div>
  )
}

/** With more queries than this, the list starts collapsed and adding a query collapses the others, so the result stays visible. */
const MAX_OPEN = 2

const lastSource = (panel: JsonObject): SourceRef =>
  objectsAt(panel, 'targets')
    .map((target) => sourceOfTarget(panel, target))
    .findLast((source) => source.uid !== EXPRESSION.uid) ?? sourceOfTarget(panel, {})

type ListProps = Editing & { facts?: QueryFacts[] | undefined; onRun: () => void }

/** Edits a panel's `targets`, each with its own data source. */
export function QueryList({ value: panel, onValue, facts = [], onRun }: ListProps): JSX.Element {
  const scope = useContext(QueryScope)
  const targets = objectsAt(panel, 'targets')
  const change = (next: JsonObject[], typedAt?: string): void => onValue(withTargets(panel, next), typedAt)
  const rows = useRows(targets, change)
  const names = targets.map((target) => textAt(target, 'refId'))
  const refId = nextRefId(names.map((name) => ({ refId: name })))
  const [folded, setFolded] = useState(names.length > MAX_OPEN ? names : [])
  const add = (query: JsonObject, at?: number): void => {
    if (reportInvalidField(rows.box.current)) return
    setFolded(names.length >= MAX_OPEN ? names : folded.filter((name) => name !== refId))
    rows.add(query, at)
  }
  const isAllFolded = names.every((name) => folded.includes(name))
  const foldAll = (): unknown => reportInvalidField(rows.box.current) || setFolded(isAllFolded ? [] : names)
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
            isFolded={folded.includes(name)}
            onFold={(isFolded) => setFolded(isFolded ? [...folded, name] : folded.filter((other) => other !== name))}
            onRun={onRun}
            onValue={(next, typedAt) => change(targets.with(at, next), typedAt && `targets.${at}.${typedAt}`)}
          >
            <Button
              kind="ghost"
              small
              icon={copyIcon}
              name={t('query.duplicate', name)}
              onClick={() => add({ ...target, refId }, at + 1)}
            />
            <MoveButtons rows={rows} at={at} name={name} />
            <RemoveButton rows={rows} at={at} name={name} />
          </QueryCard>
        )
      })}
      <div class="row wrap">
        <Button class="adds" icon={plusIcon} label={t('query.addQuery')} onClick={() => add(newQuery(lastSource(panel), refId, scope))} />
        <Button
          icon={plusIcon}
          label={t('query.addExpression')}
          onClick={() => add({ refId, datasource: EXPRESSION, ...expressionOn(names.at(-1) ?? 'A') })}
        />
        {names.length > 1 && <Button kind="ghost" label={isAllFolded ? t('query.expandAll') : t('query.collapseAll')} onClick={foldAll} />}
      </div>
    </div>
  )
}
