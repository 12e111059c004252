#include "pages/dashboards/schemahints.h"

#include "base/utf8.h"
#include "panels/capabilities.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct HintTexts
{
    Q_DECLARE_TR_FUNCTIONS(SchemaHints)
};

struct SchemaMember
{
    // Space-separated path suffixes of the objects that have this field. `*` matches any step. Empty means the dashboard itself.
    const char *owners;
    const char *name;
    QString hint = {};
    QStringList values = {};

    [[nodiscard]] bool belongsTo(const QStringList &path) const
    {
        return std::ranges::any_of(QString::fromLatin1(owners).split(u' '), [&path](const QString &owner) {
            const QStringList steps = owner.split(u'/');
            const auto fits = [](const QString &step, const QString &found) { return step == u'*' || step == found; };
            return owner.isEmpty() ? path.isEmpty()
                                   : steps.size() <= path.size() && std::equal(steps.rbegin(), steps.rend(), path.rbegin(), fits);
        });
    }
};

QStringList quotedAll(const std::vector<std::string_view> &words)
{
    QStringList texts;
    for (const std::string_view word : words)
        texts.append(u'"' + fromUtf8(word) + u'"');
    return texts;
}

const std::vector<SchemaMember> &schemaMembers()
{
    static const Capabilities known = dashboardCapabilities({});
    static const QStringList truths{u"true"_s, u"false"_s};
    static const std::vector<SchemaMember> all{
        {"", "title", HintTexts::tr("The name of the dashboard.")},
        {"", "uid", HintTexts::tr("Identifies the dashboard in URLs. It cannot be changed here.")},
        {"", "description"},
        {"", "tags", HintTexts::tr("Tags for searching and filtering.")},
        {"", "editable", {}, truths},
        {"", "refresh", HintTexts::tr("The auto refresh interval, such as 30s. Empty turns it off."),
         quotedAll({"", "10s", "30s", "1m", "5m"})},
        {"", "timezone", HintTexts::tr("The time zone: browser, utc, or a name such as Europe/Berlin."), quotedAll({"browser", "utc"})},
        {"",
         "graphTooltip",
         HintTexts::tr("The graph tooltip: 0 default, 1 shared crosshair, 2 shared tooltip."),
         {u"0"_s, u"1"_s, u"2"_s}},
        {"", "schemaVersion", HintTexts::tr("The schema version of this JSON. Older versions are upgraded for display.")},
        {"", "time", HintTexts::tr("The default time range.")},
        {"", "templating"},
        {"", "annotations"},
        {"", "links"},
        {"", "panels", HintTexts::tr("The panels and rows.")},
        {"", "elements", HintTexts::tr("The panels by name. The layout sets their positions.")},
        {"", "layout"},
        {"", "variables", HintTexts::tr("The variables. Use them as $name in queries and titles.")},
        {"", "timeSettings", HintTexts::tr("The default time range.")},
        {"templating", "list", HintTexts::tr("The variables. Use them as $name in queries and titles.")},
        {"time timeSettings", "from", HintTexts::tr("A time such as now-6h, or a date."),
         quotedAll({"now-1h", "now-6h", "now-24h", "now-7d"})},
        {"time timeSettings", "to", HintTexts::tr("A time such as now-6h, or a date."), quotedAll({"now"})},
        {"panels/* elements/*/spec", "id", HintTexts::tr("The panel ID, unique within the dashboard.")},
        {"panels/* elements/*/spec", "title", HintTexts::tr("Shown above the panel. It may contain variables.")},
        {"panels/* elements/*/spec", "description"},
        {"panels/* elements/*/spec", "transparent", {}, truths},
        {"panels/* elements/*/spec", "links"},
        {"panels/*", "type", HintTexts::tr("The visualization type."), quotedAll(known.panels)},
        {"vizConfig", "group", HintTexts::tr("The visualization type."), quotedAll(known.panels)},
        {"panels/*", "gridPos", HintTexts::tr("Position and size in a grid of 24 columns.")},
        {"panels/* targets/* list/*", "datasource",
         HintTexts::tr("The type and uid of the data source. If omitted, the default data source is used.")},
        {"panels/*", "targets", HintTexts::tr("The queries.")},
        {"data/spec", "queries", HintTexts::tr("The queries.")},
        {"panels/* vizConfig/spec", "fieldConfig",
         HintTexts::tr("Units, limits, colours and thresholds: defaults for all fields, overrides for some.")},
        {"panels/* vizConfig/spec", "options", HintTexts::tr("The options of this visualization.")},
        {"panels/* data/spec", "transformations", HintTexts::tr("Transformations, applied in this order before the data is drawn.")},
        {"panels/*", "repeat", HintTexts::tr("The name of a variable: the panel is shown once for each of its values.")},
        {"panels/*", "repeatDirection", {}, quotedAll({"h", "v"})},
        {"panels/* queryOptions", "interval", HintTexts::tr("The minimum interval between data points, such as 1m.")},
        {"panels/* queryOptions", "maxDataPoints"},
        {"panels/* queryOptions", "timeFrom"},
        {"panels/* queryOptions", "timeShift"},
        {"gridPos items/*/spec", "x", HintTexts::tr("The first column, 0 to 23.")},
        {"gridPos items/*/spec", "y", HintTexts::tr("The distance from the top, in rows of the grid.")},
        {"gridPos", "w", HintTexts::tr("The width, 1 to 24 columns.")},
        {"items/*/spec", "width", HintTexts::tr("The width, 1 to 24 columns.")},
        {"gridPos", "h", HintTexts::tr("The height, in rows of the grid.")},
        {"items/*/spec", "height", HintTexts::tr("The height, in rows of the grid.")},
        {"datasource", "type"},
        {"datasource", "uid", HintTexts::tr("The uid of a data source, or a variable such as ${source}.")},
        {"targets/* queries/*/spec", "refId", HintTexts::tr("Identifies the query within its panel: A, B and so on.")},
        {"targets/*", "hide", {}, truths},
        {"targets/* query/spec", "expr"},
        {"targets/* query/spec", "legendFormat"},
        {"fieldConfig", "defaults"},
        {"fieldConfig", "overrides"},
        {"defaults", "unit", HintTexts::tr("The unit in which values are formatted."),
         quotedAll({"short", "percent", "percentunit", "bytes", "Bps", "s", "ms", "reqps"})},
        {"defaults", "decimals"},
        {"defaults", "min"},
        {"defaults", "max"},
        {"defaults", "displayName"},
        {"defaults", "noValue"},
        {"defaults", "mappings"},
        {"defaults", "thresholds", HintTexts::tr("Colours by value: each step applies from its value upwards.")},
        {"thresholds", "mode", {}, quotedAll({"absolute", "percentage"})},
        {"thresholds", "steps"},
        {"mappings/*", "type", {}, quotedAll(known.mappings)},
        {"panels/*/transformations/*", "id", {}, quotedAll(known.transformations)},
        {"spec/transformations/*", "group", {}, quotedAll(known.transformations)},
        {"templating/list/* variables/*/spec", "name", HintTexts::tr("The variable name. Use it as $name in queries and titles.")},
        {"templating/list/* variables/*/spec", "label"},
        {"templating/list/* variables/*/spec", "query"},
        {"templating/list/* variables/*/spec", "regex"},
        {"templating/list/* variables/*/spec", "multi", {}, truths},
        {"templating/list/* variables/*/spec", "includeAll", {}, truths},
        {"templating/list/*", "type", {}, quotedAll(known.variables)},
    };
    return all;
}

SchemaMember schemaMemberAt(const QStringList &path)
{
    const auto found = std::ranges::find_if(schemaMembers(), [&path](const SchemaMember &each) {
        return !path.isEmpty() && path.last() == QLatin1StringView(each.name) && each.belongsTo(path.first(path.size() - 1));
    });
    return found == schemaMembers().end() ? SchemaMember{"", ""} : *found;
}

} // namespace

QString schemaHintFor(const QStringList &path)
{
    QString hint;
    for (qsizetype length = std::min<qsizetype>(path.size(), 32); length > 0 && hint.isEmpty(); --length)
        hint = schemaMemberAt(path.first(length)).hint;
    return hint;
}

QStringList schemaChoicesAt(const CursorContext &place)
{
    QStringList choices = place.isName ? QStringList() : schemaMemberAt(place.path).values;
    for (const SchemaMember &each : schemaMembers()) {
        if (place.isName && each.belongsTo(place.path.first(place.path.size() - 1)))
            choices += quotedAll({each.name});
    }
    choices.removeIf([&place](QString choice) { return !choice.remove(u'"').startsWith(place.typed, Qt::CaseInsensitive); });
    choices.sort();
    return choices;
}

} // namespace mdash::console
