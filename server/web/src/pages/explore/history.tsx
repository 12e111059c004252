import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { commentEntry, deleteEntry, searchHistory, starEntry, type HistoryEntry } from '../../api/queryhistory'
import type { Result } from '../../api/result'
import { timeZone } from '../../app/session'
import { objectsAt, type Json, type JsonObject } from '../../editor/json'
import { summaryOf } from '../../queries/querylist'
import { NO_SCOPE } from '../../queries/scope'
import { refOf, resolveSource } from '../../queries/sources'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { errorSentence } from '../../ui/errors'
import { Check, TextField } from '../../ui/field'
import { momentText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { Blank, Failed, Loading } from '../../ui/states'
import { toast } from '../../ui/toast'
import { useDebouncedRequest } from '../../ui/typing'
import { queriesOf } from './panelof'
import starIcon from 'icon:star'
import trashIcon from 'icon:trash-2'
import historyIcon from 'icon:history'

const PAGE = 20

function Entry({
  entry,
  onChanged,
  onRun,
}: {
  entry: HistoryEntry
  onChanged: () => void
  onRun: (queries: JsonObject[]) => void
}): JSX.Element {
  const [comment, setComment] = useState(entry.comment)
  const queries = queriesOf({ datasource: entry.datasourceUid, queries: objectsAt(entry.queries as Json) })
  const change = (sent: Promise<Result<null>>): void =>
    void sent.then((response) => (response.ok ? onChanged() : toast(errorSentence(response.error), { state: 'down' })))
  return (
    <li class="card step-body">
      <div class="row wrap">
        <b>{resolveSource(refOf(entry.datasourceUid), NO_SCOPE).name}</b>
        <span class="grow soft caption">{momentText(entry.createdAt * 1000, Date.now(), timeZone.value)}</span>
        <Button
          kind="ghost"
          small
          class="star"
          icon={starIcon}
          name={t('explore.starred')}
          aria-pressed={entry.starred}
          onClick={() => change(starEntry(entry.uid, !entry.starred))}
        />
        <Button kind="ghost" small icon={trashIcon} name={t('explore.delete')} onClick={() => change(deleteEntry(entry.uid))} />
        <Button small label={t('explore.run')} onClick={() => onRun(queries)} />
      </div>
      <pre class="query-text mono">
        {queries.map((query) => summaryOf(query) || JSON.stringify({ ...query, datasource: undefined })).join('\n')}
      </pre>
      <input
        class="input small"
        aria-label={t('explore.comment')}
        placeholder={t('explore.comment')}
        value={comment}
        onInput={(event) => setComment(event.currentTarget.value)}
        onChange={(event) => change(commentEntry(entry.uid, event.currentTarget.value))}
      />
    </li>
  )
}

export function HistoryDialog({ onRun, onClose }: { onRun: (queries: JsonObject[]) => void; onClose: () => void }): JSX.Element {
  const [question, setQuestion] = useState({ searchString: '', onlyStarred: false, page: 1, limit: PAGE })
  const { value, error, again } = useDebouncedRequest(question, searchHistory)
  const { page } = question
  return (
    <Dialog wide title={t('explore.history')} onClose={onClose}>
      <div class="explore-row">
        <TextField
          label={t('explore.search')}
          value={question.searchString}
          onValue={(searchString) => setQuestion({ ...question, searchString, page: 1 })}
        />
        <Check
          label={t('explore.starredOnly')}
          checked={question.onlyStarred}
          onChecked={(onlyStarred) => setQuestion({ ...question, onlyStarred, page: 1 })}
        />
        <span class="grow" />
        <Button
          label={t('explore.newer')}
          disabledReason={page > 1 ? undefined : t('option.itIsFirst')}
          onClick={() => setQuestion({ ...question, page: page - 1 })}
        />
        <Button
          label={t('explore.older')}
          disabledReason={page * PAGE < (value?.result.totalCount ?? 0) ? undefined : t('option.itIsLast')}
          onClick={() => setQuestion({ ...question, page: page + 1 })}
        />
      </div>
      {error ? <Failed error={error} /> : !value && <Loading />}
      {value?.result.totalCount === 0 && <Blank state="unknown" icon={historyIcon} title={t('explore.noQueriesFound')} />}
      <ul class="step-list">
        {value?.result.queryHistory.map((entry) => (
          <Entry key={entry.uid} entry={entry} onChanged={again} onRun={onRun} />
        ))}
      </ul>
    </Dialog>
  )
}
