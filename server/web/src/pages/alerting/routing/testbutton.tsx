import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { testIntegration, type Integration, type IntegrationTestResult } from '../../../api/alertrouting'
import { Button } from '../../../ui/button'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { FormError, useSending } from '../../../ui/saving'
import { Code } from '../parts'

/** Sends a test notification and shows the rendered result. Use it in a wrapping row, where the result takes its own line. */
export function TestButton({ name, integration }: { name: string; integration: Integration }): JSX.Element {
  const { busy, error, send } = useSending()
  const [tested, setTested] = useState<IntegrationTestResult>()
  return (
    <>
      <Button small busy={busy} label={t('alerting.sendTest')} onClick={() => send(testIntegration(name, integration), setTested)} />
      {tested && !busy && !error && <TestResult of={tested} />}
      <FormError error={error} />
    </>
  )
}

function TestResult({ of: { status, error, title, message, templateProblems } }: { of: IntegrationTestResult }): JSX.Element {
  return (
    <div class="alert-tested">
      <div role="alert" class="alert-warning">
        {status !== 'ok' ? (
          <StateWord state="down" word={error} />
        ) : templateProblems.length > 0 ? (
          <StateWord state="warning" word={t('alerting.testWithProblems')} />
        ) : (
          <StateWord state="ok" word={t('alerting.testAccepted')} />
        )}
        {templateProblems.map((problem) => (
          <p key={problem}>{problem}</p>
        ))}
      </div>
      {message !== undefined && (
        <>
          <p>
            <span class="soft">{t('alerting.testTitle')}</span> <b class="strong">{title || t('alerting.empty')}</b>
          </p>
          <Code>{message || t('alerting.empty')}</Code>
        </>
      )}
    </div>
  )
}
