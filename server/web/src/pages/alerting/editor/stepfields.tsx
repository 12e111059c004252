import type { ComponentChildren, JSX } from 'preact'
import type { Expression, Rule, Step } from '../../../api/alertrules'
import { Button } from '../../../ui/button'
import { t } from '../../../ui/i18n'
import { Menu } from '../../../ui/menu'
import { sourceChoices, sourceOf } from '../forms/choices'
import { PickField, plainChoices, labelledChoices } from '../forms/fields'
import { ExpressionFields, ReducerField, ThresholdFields } from './expressionfields'
import { QueryFields } from './queryfields'
import type { SectionProps } from './sectionprops'
import {
  expressionOf,
  isExpression,
  isInstant,
  isPrometheusRule,
  isQueryEmpty,
  newExpression,
  newQuery,
  nextRefId,
  resultOf,
  withResampledRanges,
  withResult,
} from './steps'
import { EXPRESSION_KINDS, labelFor } from './steplabels'
import chevronDownIcon from 'icon:chevron-down'
import plusIcon from 'icon:plus'
import xIcon from 'icon:x'

const queryError = (step: Step, showErrors: boolean): string | undefined =>
  showErrors && isQueryEmpty(step) ? t('alerting.queryMissing') : undefined

/** The simple form: one query and one condition on its value. */
export function SimpleSteps({ rule, change, showErrors }: SectionProps): JSX.Element {
  const [query, reduce, threshold] = [rule.data[0], expressionOf(rule.data[1]), expressionOf(rule.data[2])]
  const setModel =
    (index: number) =>
    (model: Expression): void =>
      change({ data: rule.data.map((step, at) => (at === index ? { ...step, model } : step)) })
  const reducer = query && reduce && !isInstant(query) && <ReducerField value={reduce} onValue={setModel(1)} />
  return (
    <>
      {query && (
        <QueryFields
          isAdvanced={false}
          error={queryError(query, showErrors)}
          value={query}
          onValue={(next) => change({ data: rule.data.with(0, next) })}
        />
      )}
      {isPrometheusRule(rule) ? (
        !rule.record && <p class="soft">{t('alerting.eachSeriesIsAlert')}</p>
      ) : threshold ? (
        <ThresholdFields value={threshold} onValue={setModel(2)}>
          {reducer}
        </ThresholdFields>
      ) : (
        reducer
      )}
    </>
  )
}

/** The advanced form: any number of queries and expressions, one of which is the alert condition. */
export function AdvancedSteps({ rule, change: changeRule, showErrors }: SectionProps): JSX.Element {
  const change = (part: Pick<Rule, 'data'>): void => changeRule({ ...part, data: withResampledRanges(part.data) })
  const { data } = rule
  const names = data.map((step) => step.refId)
  const query = data.findLast((step) => !isExpression(step))
  const source = query?.datasourceUid ?? sourceChoices()[0]?.value ?? ''
  const addExpression = (type: string): void =>
    change({
      data: [...data, newExpression(nextRefId(data), type, (type === 'math' || type === 'threshold' ? names.at(-1) : query?.refId) ?? '')],
    })
  return (
    <>
      {data.map((step, index) => {
        const edits = { value: step, onValue: (next: Step) => change({ data: data.with(index, next) }) }
        return (
          <StepBox
            key={step.refId}
            step={step}
            isCondition={step.refId === resultOf(rule)}
            onRemove={() => change({ data: data.toSpliced(index, 1) })}
          >
            {isExpression(step) ? (
              <ExpressionFields {...edits} inputs={names.toSpliced(index, 1)} />
            ) : (
              <QueryFields {...edits} isAdvanced error={queryError(step, showErrors)} />
            )}
          </StepBox>
        )
      })}
      <div class="row wrap">
        <Button
          icon={plusIcon}
          label={t('alerting.addQuery')}
          onClick={() => change({ data: [...data, newQuery(nextRefId(data), source, sourceOf(source).type)] })}
        />
        <Menu
          align="start"
          label={t('alerting.addExpression')}
          items={labelledChoices(EXPRESSION_KINDS).map(({ value, text }) => ({ label: text, run: () => addExpression(value) }))}
          trigger={(button) => <Button {...button} icon={plusIcon} after={chevronDownIcon} label={t('alerting.addExpression')} />}
        />
      </div>
      <PickField
        label={rule.record ? t('alerting.recorded') : t('alerting.condition')}
        help={!rule.record && t('alerting.conditionHelp')}
        value={resultOf(rule)}
        onValue={(refId) => change(withResult(rule, refId))}
        options={plainChoices(names)}
        error={names.includes(resultOf(rule)) ? undefined : t('alerting.inputMissing')}
      />
    </>
  )
}

type BoxProps = { step: Step; isCondition: boolean; onRemove: () => void; children: ComponentChildren }

const StepBox = ({ step, isCondition, onRemove, children }: BoxProps): JSX.Element => (
  <div class="alert-box stack" role="group" aria-label={step.refId}>
    <div class="row">
      <span class={isCondition ? 'badge info' : 'badge'}>{step.refId}</span>
      <h3 class="grow">{isExpression(step) ? labelFor(EXPRESSION_KINDS, String(step.model['type'])) : t('explore.query')}</h3>
      <Button kind="ghost" small icon={xIcon} name={t('alerting.removeNamed', step.refId)} onClick={onRemove} />
    </div>
    {children}
  </div>
)
