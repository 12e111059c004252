import type { JSX } from 'preact'
import type { Step } from '../../../api/alertrules'
import type { JsonObject } from '../../../editor/json'
import { QueryEditor } from '../../../queries/queryeditor'
import { refOf } from '../../../queries/sources'
import { Glyph } from '../../../ui/glyph'
import type { ValueProps } from '../forms/fields'

/** Edits a rule's query with the panel query editor for its data source. */
export default function SourceForm({ value: step, onValue, error }: ValueProps<Step> & { error: string | undefined }): JSX.Element {
  return (
    <div class="field query-alone" tabIndex={-1} aria-invalid={error !== undefined}>
      <QueryEditor
        datasource={refOf(step.datasourceUid)}
        query={step.model as JsonObject}
        onChange={(model) => onValue({ ...step, model })}
      />
      {error && (
        <span class="field-error" role="alert">
          <Glyph state="down" />
          {error}
        </span>
      )}
    </div>
  )
}
