import type { JSX } from 'preact'
import { useContext, useState } from 'preact/hooks'
import { listAt, textAt, withValue, type JsonObject } from '../editor/json'
import { PickField } from '../pages/alerting/forms/fields'
import { Button } from '../ui/button'
import { Dialog } from '../ui/dialog'
import { t } from '../ui/i18n'
import { CodeVocabulary, runsQuery, type Vocabulary } from './code/codeprops'
import type { Setting } from './form/setting'
import { ObjectField, SettingFields, type Editing } from './form/settingfields'
import { Suggestions, type Suggest } from './form/suggestions'
import { LabelBrowser } from './labelbrowser'
import { languageOf } from './languages'
import type { Builder, QueryLanguage } from './languages/language'
import { QueryScope, variableNames } from './scope'
import { EXPRESSION, OTHER_PANEL, resolveSource, substituteFor, type Source, type SourceRef } from './sources'
import searchIcon from 'icon:search'

type LanguageProps = Editing & { language: QueryLanguage; source: Source }

const BUILT_IN_VARIABLES = '$__interval $__interval_ms $__from $__to'

/** Lists are shown side by side below the other fields, which leaves room for the results. */
function QueryForm({ settings, ...editing }: Editing & { settings: Setting[] }): JSX.Element {
  const lists = settings.filter((setting) => setting.kind === 'list')
  return (
    <>
      <SettingFields settings={settings.filter((setting) => !lists.includes(setting))} {...editing} />
      <SettingFields settings={lists.map((setting) => ({ ...setting, wide: false }))} {...editing} />
    </>
  )
}

function ReplaceTextDialog({ onReplace, onClose }: { onReplace: () => void; onClose: () => void }): JSX.Element {
  const buttons = (
    <>
      <Button label={t('query.keepText')} onClick={onClose} />
      <Button kind="danger" label={t('query.replaceText')} onClick={onReplace} />
    </>
  )
  return (
    <Dialog title={t('query.switchToBuilder')} onClose={onClose} buttons={buttons}>
      <p>{t('query.textIsLost')}</p>
    </Dialog>
  )
}

function Hint({ language, path, value, onValue }: LanguageProps & { path: string }): JSX.Element | null {
  const hint = language.hint?.(textAt(value, path))
  if (!hint) return null
  return (
    <>
      <span class="caption soft">{t(hint.reason)}</span>
      <Button small label={t(hint.action)} onClick={() => onValue(withValue(value, path, hint.text))} />
    </>
  )
}

function BuilderOrText({ builder, path, ...props }: LanguageProps & { builder: Builder; path: string }): JSX.Element {
  const { language, source, value: query, onValue } = props
  const written = textAt(query, path)
  // Incomplete builder input cannot be parsed back from its text, so it is kept while that text is unchanged.
  const [draftParts, setDraftParts] = useState<JsonObject>()
  const parts = !builder.read ? query : draftParts && builder.textOf(draftParts, source) === written ? draftParts : builder.read(written)
  const isOn = parts !== undefined && builder.isOn(query)
  // A builder that parses the text leaves it unchanged until the user edits a field.
  const built = builder.read ? written : builder.textOf(query, source)
  const change = (next: JsonObject, typedAt?: string): void => {
    setDraftParts(next)
    onValue(withValue(builder.read ? query : next, path, builder.textOf(next, source)), typedAt)
  }
  // Do not switch to the builder while the user is typing, even if the text becomes parseable.
  const changeText: Editing['onValue'] = (next, typedAt) => onValue(builder.isOn(next) ? builder.switched(next, false) : next, typedAt)
  const [isConfirming, setConfirming] = useState(false)
  const switchMode = (): void => {
    setConfirming(false)
    onValue(withValue(builder.switched(query, !isOn), path, built))
  }
  const losesText = written.trim() !== '' && written !== built
  return (
    <>
      <div class="row wrap">
        <span class="group" role="group" aria-label={t('query.editWith')}>
          <Button
            small
            label={t('query.builder')}
            aria-pressed={isOn}
            disabledReason={parts ? undefined : t('query.beyondBuilder')}
            onClick={() => isOn || (losesText ? setConfirming(true) : switchMode())}
          />
          <Button small label={t('option.code')} aria-pressed={!isOn} onClick={() => isOn && switchMode()} />
        </span>
        <BrowserButton {...props} />
        <Hint {...props} path={path} />
      </div>
      {isOn ? (
        <>
          <QueryForm settings={builder.settings} value={parts} onValue={change} />
          {built && <pre class="query-text mono">{built}</pre>}
          <QueryForm settings={language.settings} value={query} onValue={builder.read ? onValue : change} />
        </>
      ) : (
        <TextForm {...props} onValue={changeText} />
      )}
      {isConfirming && <ReplaceTextDialog onReplace={switchMode} onClose={() => setConfirming(false)} />}
    </>
  )
}

const TextForm = ({ language, value, onValue }: LanguageProps): JSX.Element => (
  <QueryForm settings={language.text ? [language.text, ...language.settings] : language.settings} value={value} onValue={onValue} />
)

function BrowserButton({ language, source, value, onValue }: LanguageProps): JSX.Element | null {
  const [isBrowsing, setBrowsing] = useState(false)
  if (!language.browser) return null
  const title = t(language.browser)
  const use = (expr: string): void => {
    setBrowsing(false)
    onValue({ ...value, expr })
  }
  return (
    <>
      <Button small icon={searchIcon} label={title} onClick={() => setBrowsing(true)} />
      {isBrowsing && <LabelBrowser title={title} source={source} onUse={use} onClose={() => setBrowsing(false)} />}
    </>
  )
}

function vocabularyOf({ words, macros }: QueryLanguage, source: Source, variables: string[], inputs: string[]): Vocabulary {
  const own = source.uid === EXPRESSION.uid ? inputs.map((name) => `$${name}`) : (macros?.split(' ') ?? [])
  return {
    source,
    variables: [...variables, ...own, ...BUILT_IN_VARIABLES.split(' ')],
    ...(words && { words: (before, whole) => words(source, before, whole) }),
  }
}

type QueryEditorProps = {
  datasource: SourceRef
  query: JsonObject
  onChange: Editing['onValue']
  onRun?: () => void
  /** Names of the queries that an expression may use. */
  inputs?: string[]
  /** Replaces the language's form, for a variable or an annotation. */
  settings?: Setting[] | undefined
}

/** Edits one query in its data source's language. Variables and the time range come from the enclosing `QueryScope`. */
export function QueryEditor({ datasource, query, onChange, onRun, inputs = [], settings }: QueryEditorProps): JSX.Element {
  const scope = useContext(QueryScope)
  const source = resolveSource(datasource, scope)
  const language = languageOf(source)
  if (!language) return <ObjectField value={query} onValue={onChange} />
  const { builder } = language
  const vocabulary = vocabularyOf(language, source, variableNames(scope), inputs)
  const suggest: Suggest = async (topic, owner) => {
    if (topic === 'queries') return inputs
    const variables = topic === 'variables' || topic === 'values' ? variableNames(scope) : []
    return topic === 'variables' ? variables : [...variables, ...((await language.suggest?.(source, query, topic, owner)) ?? [])]
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!runsQuery(event) || !onRun) return
    event.preventDefault()
    onRun()
  }
  // A Graphite target may carry a second text with references to other targets expanded. An edit makes that text stale.
  const props: LanguageProps = {
    language,
    source,
    value: language.upgraded?.(query) ?? query,
    onValue: (next, typedAt) => onChange(withValue(next, 'targetFull', undefined), typedAt),
  }
  return (
    <CodeVocabulary.Provider value={vocabulary}>
      <Suggestions.Provider value={suggest}>
        <div class="step-body" role="presentation" onKeyDown={onKeyDown}>
          {substituteFor(datasource, scope) && <p class="caption warning">{t('query.standsIn', datasource.uid, source.name)}</p>}
          {source.uid === OTHER_PANEL.uid && (
            <PickField
              label={t('query.useResultsOf')}
              value={textAt(query, 'panelId')}
              onValue={(id) => onChange({ ...query, panelId: Number(id) })}
              options={scope.panels
                .filter((one) => listAt(one, 'targets').length > 0)
                .map((one) => ({ value: textAt(one, 'id'), text: textAt(one, 'title') || `#${textAt(one, 'id')}` }))}
            />
          )}
          {settings ? (
            <QueryForm settings={settings} value={query} onValue={onChange} />
          ) : builder && language.text ? (
            <BuilderOrText key={source.type} {...props} builder={builder} path={language.text.path} />
          ) : (
            <>
              <TextForm {...props} />
              <BrowserButton {...props} />
            </>
          )}
        </div>
      </Suggestions.Provider>
    </CodeVocabulary.Provider>
  )
}
