#include "runtime/databasecredentials.h"

#include "base/try.h"
#include "platform/config/expander.h"
#include "platform/storage/databaseurl.h"

#include <QFileInfo>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A pipe, such as /dev/stdin, can be read only once.
bool refersToPipe(const QString &unexpanded)
{
    return std::ranges::any_of(unexpanded.split("$__file{"_L1).mid(1), [](const QString &rest) {
        const QFileInfo file(rest.section(u'}', 0, 0).trimmed());
        return file.exists() && !file.isFile();
    });
}

Result<Secret> currentDatabasePassword(const QString &key, const QString &unexpanded, const QMap<QString, QString> &environment)
{
    const auto value = expandReferences(unexpanded, environment);
    if (!value)
        return fail(ErrorCode::Unavailable, u"[database] %1: %2"_s.arg(key, value.error().detail));
    if (key != "url"_L1)
        return Secret(value->toUtf8());
    return parseDatabaseUrl(*value).map([](const DatabaseOptions &parsed) { return parsed.password; });
}

} // namespace

Result<void> readDatabaseCredentials(const Settings &settings, DatabaseOptions &database)
{
    const QString key = settings.secret(u"database"_s, u"url"_s).isEmpty() ? u"password"_s : u"url"_s;
    const QString unexpanded = std::ranges::find(settings.all(), settings.keys().find(u"database"_s, key), &Setting::key)->unexpanded;
    if (database.kind != DatabaseKind::Sqlite && unexpanded.contains(u'$') && !refersToPipe(unexpanded))
        database.currentPassword = std::bind_front(currentDatabasePassword, key, unexpanded, settings.environment());
    const QString tlsMode = TRY(parseTlsMode(settings.text(u"database"_s, u"ssl_mode"_s)));
    // Only a URL's own parameter can turn its TLS off.
    const bool applies = settings.isConfigured(u"database"_s, u"ssl_mode"_s) && (key != "url"_L1 || tlsMode != "disable"_L1);
    if (database.tlsMode.isEmpty() && applies)
        database.tlsMode = tlsMode;
    applyDefaultTlsMode(database);
    if (const auto checked = checkMysqlOptions(database); !checked)
        return fail(ErrorCode::InvalidInput, u"[database] "_s + checked.error().detail);
    return {};
}

} // namespace mdash
