#compdef metrics-dashboard-server
local state line context
_arguments '--config[configuration file]:file:_files' '--homepath[base directory for relative paths]:directory:_directories' \
    '--accept-changes[also migrate if labels or teams change]' \
    '--dry-run[do not change anything]' '--to[URL of the new database]:url:' {--user,--login}'[user for the admin command]:name:' --help --version \
    '--strict[also fail on a lost protection]' '--connect[also check the database and the sign-in providers]' \
    '--datasource[data source of imported rules]:uid:' '--folder[folder of imported rules]:uid:' '--org[organisation]:id:' \
    '--routes[how routes are added to the policy tree]:mode:(separate merge replace)' \
    '--replica[another server of that data source]:url:' '--read-files[read the files that settings name]' \
    '--database[database of the cluster]:url:' '--database-ca[certificate of its CA]:file:_files' '--url[public URL]:url:' \
    '--nodes[addresses of the nodes]:list:' '--proxies[addresses of the load balancers]:list:' \
    '--patroni[write the files of Patroni and etcd]' '--backup-api[allow downloads of backups]' '--replace[replace a changed ini file]' \
    '--keep[number of dated backups to keep in the directory]:number:' \
    '--from[Grafana database]:path or URL:_files' '--secret-key-file[file with the secret_key of Grafana]:file:_files' \
    '--without-secrets[skip secrets]' '--activate-rules[do not pause imported rules]' '--apply[write the changes]' '--json[print the report as JSON]' \
    '--shadow[evaluate imported rules without notifying]' '--if-empty[do nothing after a completed import]' \
    '--silence-existing[allow --shadow where notifications are sent]' '--update[follow changes in Grafana]' \
    '*--with[read a directory in place of a path of the node]:DIR=PATH:_directories' \
    '1:command:(serve check-config check-cluster cluster config migrate migrate-database import-alerts import-database plan-provisioning backup restore admin version)' '*: :->second' && return
case $line[1] in
cluster) compadd init join && _files ;;
config) compadd show defaults docs ;;
import-alerts | backup | restore) _files ;;
plan-provisioning) _directories ;;
admin) compadd reset-password sign-in-code authorise-outage-reads end-outage-reads accept-database-server confirm-backup change-secret-key ;;
esac
