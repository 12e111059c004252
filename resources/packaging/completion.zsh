#compdef metrics-dashboard-server
local state line context
_arguments '--config[configuration file]:file:_files' '--homepath[base directory for relative paths]:directory:_directories' \
    '--dry-run[do not change anything]' '--to[URL of the new database]:url:' {--user,--login}'[user for the admin command]:name:' --help --version \
    '--strict[also fail on a lost protection]' '--connect[also check the database and the sign-in providers]' \
    '--datasource[data source of imported rules]:uid:' '--folder[folder of imported rules]:uid:' '--org[organisation]:id:' \
    '--routes[how routes are added to the policy tree]:mode:(separate merge replace)' \
    '--from[Grafana database]:path or URL:_files' '--secret-key-file[file with the secret_key of Grafana]:file:_files' \
    '--without-secrets[skip secrets]' '--activate-rules[do not pause imported rules]' '--apply[write the changes]' '--json[print the report as JSON]' \
    '--shadow[evaluate imported rules without notifying]' '--if-empty[do nothing after a completed import]' \
    '--silence-existing[allow --shadow where notifications are sent]' '--update[follow changes in Grafana]' \
    '1:command:(serve check-config check-cluster config migrate migrate-database import-alerts import-database backup restore admin version)' '*: :->second' && return
case $line[1] in
config) compadd show defaults docs ;;
import-alerts | backup | restore) _files ;;
admin) compadd reset-password sign-in-code authorise-outage-reads end-outage-reads change-secret-key ;;
esac
