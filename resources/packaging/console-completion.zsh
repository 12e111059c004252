#compdef metrics-dashboard-console
_arguments '(--connect)--profile[a cluster of the list]:name:' '(--profile)--connect[a node]:url:_urls' \
    '--readonly[change nothing]' '--tray[only watch from the tray]' '--user[who signs in]:name:' \
    {--password-file,--token-file,--code-file}'[its first line signs in]:file:_files' '--code[from standard input]:dash:(-)' \
    '--page[the first one]:page:(overview users dashboards alerting/ha licence audit)' '--picture[save the page and end]:file:_files' \
    '--size[of the window]:size:' '--look[colours]:look:(light dark contrast)' '--language[of the texts]:tag:' --help --version
