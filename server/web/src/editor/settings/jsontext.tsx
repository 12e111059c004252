// Edits the draft as JSON. Valid JSON replaces the draft, and invalid JSON changes nothing.
import type { JSX } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import { parseExact } from '../../api/exactjson'
import { indentedJson } from '../../api/longnumbers'
import { fail, ok, type Result } from '../../api/result'
import { CodeField } from '../../queries/codefield'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { isV2 } from '../document/dashboarddraft'
import { schemaProblems } from '../document/schema'
import { useEditing } from '../editing'
import { isObject, objectAt, objectsAt, valueAt, type JsonObject } from '../json'
import { downloadDraft } from '../saving/copydialog'
import { normalisePanels, convertSchema, unwrapDashboard } from '../stored'

const MAX_PROBLEMS = 10

const isOlderDialect = (json: JsonObject): boolean =>
  Object.values(objectAt(json, 'elements')).some(
    (element) =>
      (valueAt(element, 'spec.vizConfig.kind') ?? 'VizConfig') !== 'VizConfig' ||
      objectsAt(element, 'spec.data.spec.transformations').some((step) => step['kind'] !== 'Transformation'),
  )

/** Problems in `known` were already in the stored dashboard and do not block other changes. */
async function read(text: string, known: Set<string>): Promise<Result<JsonObject, string[]>> {
  let parsed: unknown
  try {
    parsed = parseExact(text)
  } catch (problem) {
    return fail([t('edit.noJson', (problem as Error).message)])
  }
  const json = isObject(parsed) ? unwrapDashboard(parsed) : {}
  const problems = schemaProblems(json).filter((problem) => !known.has(withoutIndexes(problem)))
  if (problems.length > 0) return fail(problems)
  const response = await (isOlderDialect(json) ? convertSchema(json, 'v2') : normalisePanels(json))
  return response.ok ? ok(response.value) : fail([errorSentence(response.error)])
}

const withoutIndexes = (problem: string): string => problem.replace(/\[\d+\]/g, '')

export function JsonText(): JSX.Element {
  const editing = useEditing()
  const [{ json }, stored] = [editing.work.value, editing.stored.value]
  const known = useMemo(() => new Set(schemaProblems(stored.json).map(withoutIndexes)), [stored])
  const [typed, setTyped] = useState<{ text: string; means: JsonObject; problems: string[] }>()
  const newest = useRef('')
  const { text, problems } = typed?.means === json ? typed : { text: indentedJson(JSON.stringify(json)), problems: [] }
  const onChange = async (next: string): Promise<void> => {
    newest.current = next
    setTyped({ text: next, means: json, problems })
    const response = await read(next, known)
    if (newest.current !== next) return
    if (response.ok) editing.set(t('edit.editJson'), { json: response.value }, { key: 'json' })
    setTyped({ text: next, means: editing.work.peek().json, problems: response.ok ? [] : response.error })
  }
  return (
    <>
      <div class="row">
        <p class="grow soft">{isV2(json) ? t('edit.jsonV2') : t('edit.jsonClassic')}</p>
        <Button label={t('edit.download')} onClick={() => downloadDraft(editing)} />
      </div>
      <div class="edit-json">
        <CodeField
          language="json"
          label={t('edit.jsonLabel')}
          value={text}
          error={problems.length > 0 ? t('edit.problems', problems.length) : undefined}
          onChange={(next) => void onChange(next)}
        />
      </div>
      <div role="status">
        {problems.slice(0, MAX_PROBLEMS).map((problem) => (
          <p key={problem} class="field-error">
            {problem}
          </p>
        ))}
      </div>
    </>
  )
}
