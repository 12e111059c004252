#compdef metrics-dashboard-server
local state line context
_arguments '--config[settings]:file:_files' '--homepath[what relative paths count from]:folder:_directories' \
    '--dry-run[list the steps of migrate]' {--user,--login}'[whose password or code]:name:' --help --version \
    '1:command:(serve check-config config migrate admin version)' '2: :->second' && return
case $line[1] in
config) compadd show defaults docs ;;
admin) compadd reset-password sign-in-code change-secret-key ;;
esac
