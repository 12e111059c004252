#include "features/alerting/legacy/panelalert.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/datasources/builtinsources.h"
#include "features/datasources/queries/expressions/classicconditions.h"
#include "panels/upgrade/jsontree.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxPanelAlerts = 1'000, maxPanelConditions = 49, maxPanelAlertBytes = 256 << 10;
constexpr std::int64_t panelAlertPoints = 1'500;

/// A template that outputs @p text literally.
std::string asLiteralTemplate(std::string_view text)
{
    return fromUtf8(text).replace("{{"_L1, R"({{ "{{" }})"_L1).toStdString();
}

/// Parses `5m`, `now-5m`, `now` or a number of seconds. Returns @p standard if @p value is not set.
Result<std::chrono::seconds> legacySeconds(const JsonValue &value, const QString &name, std::chrono::seconds standard)
{
    constexpr std::chrono::seconds maxDuration = std::chrono::days(3'650);
    const std::string text = value.isNull() || value.isString() ? std::string(value.string()) : value.json();
    if (text.empty())
        return standard;
    const auto duration = parseDuration(text == "now" ? "0s" : text.substr(text.starts_with("now-") ? 4 : 0));
    if (!duration || *duration > maxDuration)
        return fail(ErrorCode::InvalidInput,
                    withLabel(name, userText("legacyAlerts.invalidDuration", u"expected a duration such as 5m, got \"%1\""_s,
                                             fromUtf8(text).left(40))));
    return std::chrono::ceil<std::chrono::seconds>(*duration);
}

/// `{"type","uid"}` of the data source that @p ref names by UID or name, or of the default data source.
Result<JsonTree> sourceOfPanelAlert(const SourceRef &ref, const std::vector<DataSource> &sources)
{
    if (const auto builtIn = builtInDataSource({}, {{}, ref.uid}))
        return JsonTree::object({{"type", builtIn->type}, {"uid", builtIn->uid}});
    const QString name = ref.uid.empty() ? u"default"_s : fromUtf8(ref.uid);
    auto found = std::ranges::find(sources, name, &DataSource::uid);
    if (found == sources.end())
        found = std::ranges::find(sources, name, &DataSource::name);
    if (found == sources.end())
        found = std::ranges::find_if(sources,
                                     [&](const DataSource &each) { return std::ranges::count(each.formerNames, name.toStdString()) > 0; });
    if (found == sources.end() && name == "default"_L1)
        found = std::ranges::find(sources, true, &DataSource::isDefault);
    if (found == sources.end())
        return fail(
            ErrorCode::InvalidInput,
            name.startsWith(u'$')
                ? withLabel(u"datasource"_s,
                            userText("legacyAlerts.variableUnsupported", u"%1 is a variable, and alerts do not support variables"_s, name))
                : withLabel(u"datasource"_s, userText("legacyAlerts.dataSourceNotFound", u"there is no data source \"%1\""_s, name)));
    return JsonTree::object({{"type", found->type.toStdString()}, {"uid", found->uid.toStdString()}});
}

/// Collects the queries that the conditions of a panel alert use, one for each target and time range.
class PanelAlertQueries
{
public:
    PanelAlertQueries(const PanelModel &panel, const std::vector<DataSource> &sources) : m_panel(panel), m_sources(sources) {}

    std::vector<AlertQuery> queries;

    /// Returns the refId of the query that @p params refer to, such as `["A", "5m", "now"]`.
    Result<std::string> add(std::vector<JsonValue> params)
    {
        params.resize(3);
        const auto target = std::ranges::find(m_panel.targets, params[0].string(), &Target::refId);
        if (target == m_panel.targets.end())
            return fail(
                ErrorCode::InvalidInput,
                withLabel(u"conditions"_s, userText("legacyAlerts.queryNotFound", u"the panel has no query \"%1\""_s, params[0].text())));
        const auto from = TRY(legacySeconds(params[1], u"query.params[1]"_s, std::chrono::minutes(5)));
        const auto to = TRY(legacySeconds(params[2], u"query.params[2]"_s, {}));
        const auto source = TRY(sourceOfPanelAlert(target->datasource, m_sources));
        if (from < to)
            return fail(ErrorCode::InvalidInput,
                        withLabel(u"query.params"_s,
                                  userText("legacyAlerts.invalidTimeRange", u"expected a time range that starts before it ends"_s)));
        const auto [known, isNew] = m_refIds.try_emplace({target->refId, from, to}, freeRefId(target->refId));
        if (isNew) {
            queries.push_back({known->second, std::string(source["uid"].text()), std::string(target->model["queryType"].string()), from, to,
                               modelOf(*target, from - to).set("refId", known->second).set("datasource", source).json()});
            m_bytes += queries.back().model.size();
        }
        if (m_bytes > maxPanelAlertBytes)
            return fail(ErrorCode::InvalidInput,
                        withLabel(u"targets"_s,
                                  userText("legacyAlerts.queriesTooLarge", u"expected at most %1 bytes of queries"_s, maxPanelAlertBytes)));
        return known->second;
    }

    [[nodiscard]] std::string freeRefId(const std::string &wanted) const
    {
        std::string refId = wanted;
        for (int number = 2; std::ranges::find(queries, refId, &AlertQuery::refId) != queries.end(); ++number)
            refId = wanted + '_' + std::to_string(number);
        return refId;
    }

private:
    [[nodiscard]] JsonTree modelOf(const Target &target, Millis range) const
    {
        const Millis minimum = parseDuration(m_panel.minInterval.substr(m_panel.minInterval.starts_with('>') ? 1 : 0)).value_or(Millis(0));
        const Millis spread = std::chrono::ceil<std::chrono::seconds>(range / panelAlertPoints);
        JsonTree model(target.model);
        model.remove("hide");
        model.set("intervalMs", static_cast<std::int64_t>(std::max({minimum, spread, Millis(1'000)}).count()))
            .set("maxDataPoints", panelAlertPoints);
        return model;
    }

    const PanelModel &m_panel;
    const std::vector<DataSource> &m_sources;
    std::map<std::tuple<std::string, std::chrono::seconds, std::chrono::seconds>, std::string> m_refIds;
    std::size_t m_bytes = 0;
};

AlertQuery classicQueryOf(const std::string &refId, const JsonTree &conditions)
{
    const JsonTree model = JsonTree::object({{"refId", refId},
                                             {"type", "classic_conditions"},
                                             {"conditions", conditions},
                                             {"intervalMs", 1'000},
                                             {"maxDataPoints", panelAlertPoints}});
    return {refId, "__expr__", {}, {}, {}, model.json()};
}

Result<std::vector<AlertQuery>> queriesOfPanelAlert(const PanelModel &panel, const std::vector<DataSource> &sources)
{
    if (const std::size_t count = panel.alert["conditions"].size(); count > maxPanelConditions)
        return fail(ErrorCode::InvalidInput, withLabel(u"conditions"_s, userText("validation.tooMany", u"expected at most %1, got %2"_s,
                                                                                 maxPanelConditions, count)));
    PanelAlertQueries requested(panel, sources);
    JsonTree conditions = JsonTree::array();
    for (const JsonValue &each : panel.alert["conditions"].elements()) {
        const auto refId = TRY(requested.add(each["query"]["params"].elements()));
        JsonTree condition(each), limits = JsonTree::array();
        for (const JsonTree &limit : condition["evaluator"]["params"].elements()) {
            if (const auto number = limit.number()) // may also be strings, or null if unused
                limits.append(*number);
        }
        condition.set("query", JsonTree::object({{"params", JsonTree::array({refId})}})).at("evaluator").set("params", limits);
        conditions.append(std::move(condition));
    }
    requested.queries.push_back(classicQueryOf(requested.freeRefId("conditions"), conditions));
    const JsonDocument model = TRY(JsonDocument::parse(requested.queries.back().model));
    return readClassicConditions(model.root()).map([&](const ClassicConditions &) { return std::move(requested.queries); });
}

template<class State>
State legacyReaction(std::string_view word, State standard)
{
    return word == "alerting" ? State::Alerting : word == "ok" ? State::Ok : word == "keep_state" ? State::KeepLast : standard;
}

Result<void> readPanelAlert(AlertRule &rule, const PanelModel &panel, const std::vector<DataSource> &sources)
{
    using TenSeconds = std::chrono::duration<qint64, std::deca>;
    const JsonValue &alert = panel.alert;
    if (const std::size_t size = alert.json().size(); size > maxPanelAlertBytes)
        return fail(
            ErrorCode::InvalidInput,
            withLabel(u"alert"_s, userText("validation.tooManyBytes", u"expected at most %1 bytes, got %2"_s, maxPanelAlertBytes, size)));
    for (const auto &[name, value] : alert["alertRuleTags"].members()) {
        if (!name.empty())
            rule.labels[std::string(name)] =
                asLiteralTemplate(value.isString() || value.isNull() ? std::string(value.string()) : value.json());
    }
    if (const std::string_view message = alert["message"].string(); !message.empty())
        rule.annotations["message"] = asLiteralTemplate(message);
    const auto frequency = TRY(legacySeconds(alert["frequency"], u"frequency"_s, rule.interval));
    const auto pending = TRY(legacySeconds(alert["for"], u"for"_s, {}));
    rule.interval = std::max(std::chrono::ceil<TenSeconds>(frequency), TenSeconds(1));
    rule.pendingFor = pending;
    rule.noDataState = legacyReaction(alert["noDataState"].string(), NoDataState::NoData);
    rule.execErrState = legacyReaction(alert["executionErrorState"].string(), ExecErrState::Alerting);
    return queriesOfPanelAlert(panel, sources).map([&](std::vector<AlertQuery> queries) { rule.data = std::move(queries); });
}

void collectPanelsWithAlerts(const std::vector<PanelModel> &panels, std::vector<const PanelModel *> &found)
{
    for (const PanelModel &panel : panels) {
        const bool hasAlert = panel.alert.isObject() && panel.alert.size() > 0 && asBoolean(panel.alert["enabled"]).value_or(true);
        if (hasAlert && found.size() < maxPanelAlerts)
            found.push_back(&panel);
        collectPanelsWithAlerts(panel.panels, found);
    }
}

} // namespace

std::vector<const PanelModel *> panelsWithAlerts(const DashboardModel &dashboard)
{
    std::vector<const PanelModel *> found;
    collectPanelsWithAlerts(dashboard.panels, found);
    return found;
}

QString asPartOfRuleName(QString text)
{
    constexpr qsizetype maxLength = 150;
    if (text.size() > maxLength)
        text.truncate(text.at(maxLength).isLowSurrogate() ? maxLength - 1 : maxLength);
    std::replace_if(text.begin(), text.end(), [](QChar each) { return each < u' '; }, QChar(u' '));
    return text.trimmed();
}

AlertRule ruleOfPanelAlert(const PanelModel &panel, const std::vector<DataSource> &sources)
{
    AlertRule rule;
    rule.panelId = panel.id;
    rule.title = asPartOfRuleName(panel.alert["name"].text());
    if (rule.title.isEmpty())
        rule.title = asPartOfRuleName(fromUtf8(panel.title).simplified().remove(QChar()) + u" alert"_s);
    rule.otherSettings = JsonTree::object({{"alert_name", rule.title.toStdString()}}).json();
    if (const auto read = readPanelAlert(rule, panel, sources); !read) {
        rule.annotations[panelAlertProblem] = asLiteralTemplate(asPartOfRuleName(read.error().detail).toStdString());
        rule.data = {classicQueryOf("conditions", JsonTree::array())};
        rule.execErrState = ExecErrState::KeepLast;
    }
    rule.condition = rule.data.back().refId;
    return rule;
}

} // namespace mdash
