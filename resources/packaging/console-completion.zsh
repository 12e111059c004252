#compdef metrics-dashboard-console
local pages="overview nodes users teams sessions service-accounts organisations dashboards data-sources reports alerting/rules alerting/instances"
pages+=" alerting/silences alerting/contact-points alerting/policies alerting/ha alerting/status authentication licence live audit database maintenance settings"
_arguments '(--connect)--profile[cluster profile to open]:name:' '(--profile)--connect[URL of a node]:url:_urls' \
    '--readonly[open clusters read-only]' '--tray[monitor from the system tray]' '--user[username]:name:' \
    {--password-file,--token-file,--code-file}'[read the credential from a file]:file:_files' '--code[read a sign-in code from standard input]:dash:(-)' \
    "--page[page to open]:page:($pages)" '--screenshot[save a screenshot and exit]:file:_files' \
    '--size[window size]:size:' '--theme[colour theme]:theme:(light dark contrast)' '--language[user interface language]:tag:' --help --version \
    '::link, such as mdash\://lab/users:'
