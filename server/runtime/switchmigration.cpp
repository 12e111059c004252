#include "runtime/switchmigration.h"

#include "base/try.h"
#include "features/alerting/routing/alertchange.h"
#include "platform/storage/dialect.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<bool> hasTableNamed(Database &database, const QString &table)
{
    const auto found = TRY(database.selectOne(database.dialect().tableExists(), {table}, [](const Row &) { return true; }));
    return found.has_value();
}

/// A switch is on in each database from before @p firstRelease, which added its column.
Result<bool> isSwitchOn(Database &database, const SchemaState &schema, int firstRelease, const QString &column)
{
    if (schema.expanded < firstRelease)
        return schema.expanded > 0;
    const bool exists = TRY(hasTableNamed(database, u"compatibility"_s));
    if (!exists)
        return false;
    const auto found =
        TRY(database.selectOne(u"SELECT one FROM compatibility WHERE %1 <> 0"_s.arg(column), {}, [](const Row &) { return true; }));
    return found.has_value();
}

Result<QStringList> changesOfAlerts(Database &database)
{
    constexpr std::size_t maxNamed = 10;
    const bool hasRules = TRY(hasTableNamed(database, u"alert_rule"_s));
    std::vector<QString> titles;
    if (hasRules)
        titles = TRY(database.select(u"SELECT title FROM alert_rule ORDER BY title"_s, {}, [](const Row &row) { return row.text(0); }));
    QStringList named(titles.begin(), titles.begin() + static_cast<std::ptrdiff_t>(std::min(titles.size(), maxNamed)));
    if (titles.size() > maxNamed)
        named.append(u"and %1 more"_s.arg(titles.size() - maxNamed));
    return QStringList{
        u"Alerts get Grafana's labels: grafana_folder is the folder's path instead of its title, empty labels are dropped, Graphite and "
        "Flux series get other labels, and a series without a value raises DatasourceNoData. An alert whose labels change resolves "
        "and fires again, and policies and silences can stop matching it. Rules that may be affected: %1."_s.arg(
            named.isEmpty() ? u"none"_s : named.join(u", "_s)),
        u"In templates, $value is a number if the rule has one query, and $labels in annotations lacks the rule's own labels."_s,
        u"In rule files, folder is a path from the top, and $ in labels starts an environment variable unless it is doubled."_s,
        u"An e-mail contact point without singleEmail sends one e-mail to each address."_s};
}

/// With an explicit separator, the switch had no effect.
bool dependsOnGroupsSwitch(const Settings &settings)
{
    const QString section = u"auth.proxy"_s;
    return settings.boolean(section, u"enabled"_s) && settings.text(section, u"headers"_s).contains("Groups:"_L1) &&
           !settings.isConfigured(section, u"groups_separator"_s);
}

} // namespace

Result<QStringList> changesToAccept(Database &database, const Settings &settings)
{
    const bool hasSchema = TRY(SchemaStore(database).exists());
    if (!hasSchema)
        return QStringList();
    const SchemaState schema = TRY(SchemaStore(database).state());
    const bool hasLegacyAlerts = TRY(isSwitchOn(database, schema, 3, u"is_legacy"_s));
    const bool splitsGroups = TRY(isSwitchOn(database, schema, 4, u"splits_groups_at_spaces"_s));
    QStringList changes;
    if (hasLegacyAlerts)
        changes = TRY(changesOfAlerts(database));
    if (splitsGroups && dependsOnGroupsSwitch(settings))
        changes.append(
            u"The auth proxy's groups header is split only at commas, no longer at spaces, so people can leave and join teams. "
            "If your proxy separates groups by spaces, first set [auth.proxy] groups_separator = comma_or_space on all nodes."_s);
    return changes;
}

Result<void> requireNothingToAccept(Database &database, const Settings &settings)
{
    const QStringList changes = TRY(changesToAccept(database, settings));
    if (changes.isEmpty())
        return {};
    return fail(ErrorCode::PreconditionFailed,
                u"nothing was changed, because the upgrade ends the compatibility switches of this database:\n- %1\n"
                "To accept that, run: metrics-dashboard-server migrate --accept-changes"_s.arg(changes.join(u"\n- "_s)));
}

Result<void> turnSwitchesOff(Database &database)
{
    const SchemaState schema = TRY(SchemaStore(database).state());
    const bool isAnyOn =
        TRY(isSwitchOn(database, schema, 4, u"is_legacy + ignores_pending + splits_groups_at_spaces + reports_version_10"_s));
    if (!isAnyOn)
        return {};
    return database.transact([&database](Transaction &) -> Result<void> {
        TRY(incrementAlertChange(database, AlertChange::Config));
        TRY(incrementAlertChange(database, AlertChange::Rules));
        TRY(database.execute(
            u"UPDATE compatibility SET is_legacy = 0, ignores_pending = 0, splits_groups_at_spaces = 0, reports_version_10 = 0"_s));
        return {};
    });
}

} // namespace mdash
