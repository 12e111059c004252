_metrics_dashboard_server() {
    local words
    case $3 in
    --config | --homepath | --user | --login | --datasource | --folder | --org | --from | --secret-key-file | --with | import-alerts | plan-provisioning | backup | restore) return ;;
    --routes) words="separate merge replace" ;;
    cluster) words="init join" ;;
    config) words="show defaults docs" ;;
    admin) words="reset-password sign-in-code authorise-outage-reads end-outage-reads accept-database-server confirm-backup change-secret-key" ;;
    *) words="--config --homepath --strict --connect --database --database-ca --patroni --url --nodes --proxies --backup-api --replace --keep --dry-run --accept-changes --to --datasource --folder --routes --replica --read-files --org --from --secret-key-file --without-secrets --activate-rules --shadow --silence-existing --update --if-empty --apply --with --json --user --login --help --version" ;;
    esac
    [ "$COMP_CWORD" -gt 1 ] || words="serve check-config check-cluster cluster config migrate migrate-database import-alerts import-database plan-provisioning backup restore admin version $words"
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$2")
}
complete -o default -F _metrics_dashboard_server metrics-dashboard-server
