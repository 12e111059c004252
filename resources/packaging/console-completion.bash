_metrics_dashboard_console() {
    local words
    case $3 in
    --password-file | --token-file | --code-file | --screenshot | --profile | --connect | --user | --size | --language) return ;;
    --page) words="overview nodes users teams sessions service-accounts organisations dashboards data-sources reports alerting/rules alerting/instances
                   alerting/silences alerting/contact-points alerting/policies alerting/ha alerting/status authentication licence live audit
                   database maintenance settings" ;;
    --theme) words="light dark contrast" ;;
    --code) words="-" ;;
    *) words="--profile --readonly --tray --connect --user --password-file --token-file --code-file --code --page --screenshot --size
              --theme --language --help --version" ;;
    esac
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$2")
}
complete -o default -F _metrics_dashboard_console metrics-dashboard-console
