import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import type { Question } from './question'
import { Button } from './button'
import { Dialog } from './dialog'
import { Glyph } from './glyph'
import { t } from './i18n'

export default function Asking({ question, answer }: { question: Question; answer: (yes: boolean) => void }): JSX.Element {
  const [typed, setTyped] = useState('')
  const id = useId()
  const ready = question.typed === undefined || typed.trim() === question.typed
  return (
    <Dialog title={question.title} onClose={() => answer(false)} buttons={(
      <>
        <span class="grow" />
        <Button label={t('dialog.cancel')} onClick={() => answer(false)} autofocus={question.typed === undefined} />
        <Button label={question.act} kind={question.danger ? 'danger' : 'primary'} class={question.danger ? 'solid' : ''} onClick={() => answer(true)}
          disabledReason={question.refused ? question.effect : ready ? undefined : t('dialog.typeFirst', question.typed ?? '')} />
      </>
    )}>
      <p class="row top-start">{question.danger && <Glyph state="warning" large />}<span>{question.effect}</span></p>
      {question.facts?.[0] && <ul class="dialog-facts">{question.facts.map((fact) => <li key={fact}>{fact}</li>)}</ul>}
      {question.typed !== undefined && (
        <div class="field"><label for={id}>{t('dialog.typeFirst', question.typed)}</label>
          <input id={id} class="input" value={typed} autocomplete="off" spellcheck={false} onInput={(event) => setTyped(event.currentTarget.value)} /></div>
      )}
    </Dialog>
  )
}
