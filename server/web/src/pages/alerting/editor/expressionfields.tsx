import type { ComponentChildren, JSX } from 'preact'
import type { Condition, Evaluator, Expression, Step } from '../../../api/alertrules'
import { record, unknown } from '../../../api/decode'
import { Check } from '../../../ui/field'
import { t, type PlainId } from '../../../ui/i18n'
import {
  TextAreaField,
  DurationField,
  JsonField,
  NumberField,
  PickField,
  plainChoices,
  labelledChoices,
  type ValueProps,
} from '../forms/fields'
import { Repeated } from '../forms/repeated'
import { classicCondition, expressionOf, inputOf, isThresholdUnset, thresholdsOf } from './steps'
import { CLASSIC_COMPARISONS, CLASSIC_REDUCERS, COMPARISONS, DOWNSAMPLERS, GAP_MODES, JOINS, REDUCERS, UPSAMPLERS } from './steplabels'

type Props = ValueProps<Expression> & { inputs: string[] }

const OPPOSITES = [
  ['gt', 'lt'],
  ['gte', 'lt'],
  ['lte', 'gt'],
  ['eq', 'ne'],
  ['within_range', 'outside_range'],
  ['within_range_included', 'outside_range'],
  ['outside_range_included', 'within_range'],
]
const oppositeOf = ({ type, params }: Evaluator): Evaluator => ({
  type: OPPOSITES.find((pair) => pair.includes(type))?.find((one) => one !== type) ?? 'lt',
  params,
})

function EvaluatorFields({
  value,
  onValue,
  label,
  limit,
  kinds = COMPARISONS,
}: ValueProps<Evaluator> & { label: string; limit: string; kinds?: Record<string, PlainId> }): JSX.Element {
  const limits = thresholdsOf(value)
  const isUnset = isThresholdUnset(value)
  return (
    <>
      <PickField
        label={label}
        value={value.type}
        onValue={(type) => onValue({ type, params: isUnset ? [] : thresholdsOf({ ...value, type }) })}
        options={labelledChoices(kinds)}
      />
      {limits.map((one, index) => (
        <NumberField
          key={index}
          label={index === 0 ? limit : t('alerting.upperEnd')}
          value={isUnset ? undefined : one}
          onValue={(next) => onValue({ ...value, params: limits.with(index, next) })}
        />
      ))}
    </>
  )
}

/** `children` render the input that is compared. */
export function ThresholdFields({ value, onValue, children }: ValueProps<Expression> & { children: ComponentChildren }): JSX.Element {
  const condition = value.conditions?.[0] ?? { evaluator: { type: 'gt', params: [0] } }
  const { evaluator, unloadEvaluator } = condition
  const change = (part: Partial<Condition>): void => onValue({ ...value, conditions: [{ ...condition, ...part }] })
  return (
    <>
      <div class="alert-fields">
        {children}
        <EvaluatorFields
          label={t('alerting.firesWhen')}
          limit={t('alerting.threshold')}
          value={evaluator}
          onValue={(next) =>
            change({ evaluator: next, ...(unloadEvaluator && next.type !== evaluator.type && { unloadEvaluator: oppositeOf(next) }) })
          }
        />
      </div>
      <Check
        label={t('alerting.ownRecovery')}
        checked={unloadEvaluator !== undefined}
        onChecked={(isOn) => change({ unloadEvaluator: isOn ? oppositeOf(evaluator) : undefined })}
      />
      {unloadEvaluator && (
        <div class="alert-fields">
          <EvaluatorFields
            label={t('alerting.recoversWhen')}
            limit={t('alerting.recoveryValue')}
            value={unloadEvaluator}
            onValue={(next) => change({ unloadEvaluator: next })}
          />
        </div>
      )}
    </>
  )
}

export const ReducerField = ({ value, onValue }: ValueProps<Expression>): JSX.Element => (
  <PickField
    label={t('alerting.take')}
    value={value.reducer ?? ''}
    onValue={(reducer) => onValue({ ...value, reducer })}
    options={labelledChoices(REDUCERS)}
  />
)

const InputField = ({ value, onValue, inputs }: Props): JSX.Element => (
  <PickField
    label={t('alerting.input')}
    value={inputOf(value)}
    onValue={(expression) => onValue({ ...value, expression })}
    options={plainChoices(inputs)}
    error={inputs.includes(inputOf(value)) ? undefined : t('alerting.inputMissing')}
  />
)

function ReduceFields(props: Props): JSX.Element {
  const { value, onValue } = props
  const { mode = '', replaceWithValue = 0 } = value.settings ?? {}
  return (
    <div class="alert-fields">
      <InputField {...props} />
      <ReducerField {...props} />
      <PickField
        label={t('alerting.gaps')}
        value={mode}
        onValue={(next) =>
          onValue({ ...value, settings: next ? { mode: next, ...(next === 'replaceNN' && { replaceWithValue }) } : undefined })
        }
        options={labelledChoices(GAP_MODES)}
      />
      {mode === 'replaceNN' && (
        <NumberField
          label={t('alerting.replaceWith')}
          value={replaceWithValue}
          onValue={(next) => onValue({ ...value, settings: { mode, replaceWithValue: next } })}
        />
      )}
    </div>
  )
}

function ResampleFields(props: Props): JSX.Element {
  const { value, onValue } = props
  return (
    <div class="alert-fields">
      <InputField {...props} />
      <DurationField label={t('alerting.every')} value={value.window} onValue={(window) => onValue({ ...value, window })} />
      <PickField
        label={t('alerting.take')}
        value={value.downsampler ?? ''}
        onValue={(downsampler) => onValue({ ...value, downsampler })}
        options={labelledChoices(DOWNSAMPLERS)}
      />
      <PickField
        label={t('alerting.gaps')}
        value={value.upsampler ?? ''}
        onValue={(upsampler) => onValue({ ...value, upsampler })}
        options={labelledChoices(UPSAMPLERS)}
      />
    </div>
  )
}

const ClassicFields = ({ value, onValue, inputs }: Props): JSX.Element => (
  <Repeated
    legend={t('alerting.classicAbout')}
    add={t('alerting.addCondition')}
    drop={t('alerting.remove')}
    initial={classicCondition(inputs[0] ?? '')}
    value={value.conditions ?? []}
    onValue={(conditions) => onValue({ ...value, conditions })}
  >
    {(one, change, index) => (
      <>
        {index > 0 && (
          <div class="alert-operator">
            <PickField
              label={t('alerting.join')}
              value={one.operator?.type ?? 'and'}
              onValue={(type) => change({ ...one, operator: { type } })}
              options={labelledChoices(JOINS)}
            />
          </div>
        )}
        <PickField
          label={t('alerting.input')}
          value={one.query?.params[0] ?? ''}
          onValue={(input) => change({ ...one, query: { params: [input] } })}
          options={plainChoices(inputs)}
        />
        <PickField
          label={t('alerting.take')}
          value={one.reducer?.type ?? 'avg'}
          onValue={(type) => change({ ...one, reducer: { type } })}
          options={labelledChoices(CLASSIC_REDUCERS)}
        />
        <EvaluatorFields
          label={t('alerting.firesWhen')}
          limit={t('alerting.threshold')}
          kinds={CLASSIC_COMPARISONS}
          value={one.evaluator}
          onValue={(evaluator) => change({ ...one, evaluator })}
        />
      </>
    )}
  </Repeated>
)

export function ExpressionFields({ value: step, onValue: onStep, inputs }: ValueProps<Step> & { inputs: string[] }): JSX.Element {
  const value = expressionOf(step) ?? { type: '' }
  const onValue = (model: Step['model']): void => onStep({ ...step, model })
  const props: Props = { value, onValue, inputs }
  switch (value.type) {
    case 'reduce':
      return <ReduceFields {...props} />
    case 'resample':
      return <ResampleFields {...props} />
    case 'classic_conditions':
      return <ClassicFields {...props} />
    case 'threshold':
      return (
        <ThresholdFields {...props}>
          <InputField {...props} />
        </ThresholdFields>
      )
    case 'math':
      return (
        <TextAreaField
          label={t('alerting.formula')}
          help={t('alerting.formulaHelp')}
          value={value.expression ?? ''}
          onValue={(expression) => onValue({ ...value, expression })}
        />
      )
    default:
      return <JsonField label={t('alerting.asJson')} decoder={record(unknown)} value={step.model} onValue={onValue} />
  }
}
