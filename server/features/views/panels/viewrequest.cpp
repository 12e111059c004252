#include "features/views/panels/viewrequest.h"

#include "base/timezone.h"
#include "base/try.h"
#include "panels/sectionlayout.h"

#include <algorithm>
#include <charconv>
#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 year2200 = 7'258'118'400'000;

tl::unexpected<Error> wrong(const QString &member, const JsonValue &value, const UserText &expected)
{
    return fail(ErrorCode::InvalidInput, userText("validation.fieldExpected", u"%1 is %2: expected %3"_s, member,
                                                  QString::fromStdString(value.json()).left(100), expected));
}

/// A text, or a number as scripts send times.
std::string textOf(const JsonValue &value)
{
    return value.isNumber() ? value.json() : std::string(value.string());
}

Result<std::vector<view::TableFilter>> readFooterFilters(const JsonValue &json)
{
    if (!json.isNull() && !json.isArray())
        return wrong(u"panels[].footerFilters"_s, json, userText("expected.list", u"a list"_s));
    std::vector<view::TableFilter> filters;
    for (const JsonValue &each : json.elements()) {
        const qint64 column = each["column"].integer(-1);
        if (column < 0 || (!filters.empty() && std::cmp_less_equal(column, filters.back().column)))
            return wrong(u"panels[].footerFilters[].column"_s, each["column"],
                         userText("expected.columnIndex", u"the index of a column, starting at 0 and in ascending order"_s));
        filters.push_back({static_cast<std::size_t>(column), textOf(each["text"])});
        for (const JsonValue &value : each["values"].elements())
            filters.back().values.push_back(textOf(value));
    }
    return filters;
}

Result<std::optional<QueryDestination>> readQueryDestination(const JsonValue &json)
{
    if (json.isNull())
        return std::nullopt;
    if (json.string() != "explore" && json.string() != "rule")
        return wrong(u"exportTo"_s, json, userText("expected.queryDestination", u"explore or rule"_s));
    return json.string() == "rule" ? QueryDestination::Rule : QueryDestination::Explore;
}

Result<WantedPanel> readPanel(const JsonValue &json)
{
    WantedPanel panel;
    panel.id = json["id"].integer();
    if (panel.id <= 0)
        return wrong(u"panels[].id"_s, json["id"], userText("expected.panelId", u"a panel id"_s));
    if (json["repeatIndex"].isNumber())
        panel.repeatIndex = static_cast<int>(std::clamp<qint64>(json["repeatIndex"].integer(), 0, maxRepeatIndex));
    panel.width = static_cast<int>(std::clamp(json["width"].number(panel.width), 20.0, 8'000.0));
    panel.height = static_cast<int>(std::clamp(json["height"].number(panel.height), 20.0, 8'000.0));
    panel.allRows = json["allRows"].boolean();
    panel.footerFilters = TRY(readFooterFilters(json["footerFilters"]));
    panel.etag = json["etag"].string();
    if (const JsonValue frame = json["frame"]; !frame.isNull()) {
        if (frame.integer(-1) < 0 || frame.integer() > std::numeric_limits<int>::max())
            return wrong(u"panels[].frame"_s, frame, userText("expected.frameIndex", u"the index of a frame, starting at 0"_s));
        panel.frame = static_cast<int>(frame.integer());
    }
    return panel;
}

Result<void> readPanels(const JsonValue &json, ViewRequest &request)
{
    if (json.isNull())
        return {};
    if (!json.isArray())
        return wrong(u"panels"_s, json, userText("expected.list", u"a list"_s));
    const auto elements = json.elements();
    if (elements.size() > mostPanels)
        return fail(ErrorCode::InvalidInput,
                    userText("panels.tooManyRequested", u"panels has %1 entries: at most %2 are accepted"_s, elements.size(), mostPanels));
    request.panels.emplace();
    for (const JsonValue &element : elements) {
        auto panel = readPanel(element);
        if (!panel)
            return tl::unexpected(panel.error());
        request.panels->push_back(std::move(*panel));
    }
    return {};
}

void readVariables(const JsonValue &json, std::map<std::string, std::vector<std::string>> &variables)
{
    for (const auto &[name, value] : json.members()) {
        auto &values = variables[std::string(name)];
        if (value.isString())
            values.emplace_back(value.string());
        for (const JsonValue &element : value.elements())
            values.push_back(textOf(element));
    }
}

Result<void> readShownState(const JsonValue &json, ViewRequest &request)
{
    if (json.isNull())
        return {};
    if (!json.isObject())
        return wrong(u"shown"_s, json, userText("expected.object", u"an object"_s));
    if (!json["changed"].isNull() && !json["changed"].isArray())
        return wrong(u"shown.changed"_s, json["changed"], userText("expected.list", u"a list"_s));
    request.shownVersion = json["version"].integer();
    readVariables(json["variables"], request.shownVariables);
    for (const JsonValue &name : json["changed"].elements())
        request.changedVariables.emplace_back(name.string());
    request.hasTimeChanged = json["timeChanged"].boolean();
    return {};
}

Result<void> readOpenRows(const JsonValue &json, ViewRequest &request)
{
    for (const auto &[id, open] : json["rows"].members()) {
        qint64 row = 0;
        if (std::from_chars(id.data(), id.data() + id.size(), row).ec == std::errc{})
            request.openRows[row] = open.boolean();
    }
    const JsonValue clones = json["rowClones"];
    if (!clones.isNull() && !clones.isArray())
        return wrong(u"rowClones"_s, clones, userText("expected.list", u"a list"_s));
    for (const JsonValue &clone : clones.elements()) {
        std::vector<std::string> values;
        for (const JsonValue &value : clone["values"].elements())
            values.push_back(textOf(value));
        request.openRowClones[{clone["id"].integer(), std::move(values)}] = clone["open"].boolean();
    }
    return {};
}

Result<void> readAnnotationSwitches(const JsonValue &json, ViewRequest &request)
{
    if (!json.isNull() && !json.isObject())
        return wrong(u"annotations"_s, json, userText("expected.object", u"an object"_s));
    for (const auto &[key, isOn] : json.members())
        request.annotationSwitches.emplace(key, isOn.boolean());
    return {};
}

Result<void> readDataChoice(const JsonValue &json, ViewRequest &request)
{
    using enum DataChoice::Stage;
    if (json.isNull())
        return {};
    const std::string_view stage = json["stage"].string();
    if (stage != "query" && stage != "transformed" && stage != "response")
        return wrong(u"data"_s, json, userText("expected.dataStage", u"an object whose stage is query, transformed or response"_s));
    request.data = DataChoice{stage == "query" ? Query : stage == "response" ? Response : Transformed, json["formatted"].boolean()};
    return {};
}

void readTabs(const JsonValue &json, ViewRequest &request)
{
    for (const auto &[parameter, slug] : json["tabs"].members())
        request.tabs.emplace(parameter, slug.string());
    request.everyTab = json["everyTab"].boolean();
    const QString panel = QString::fromStdString(textOf(json["reveal"])).section(u'$', -1).remove("panel-"_L1).remove("clone-"_L1);
    request.reveal = panel.section(u'-', 0, 0).toLongLong();
    request.revealedClone = panel.section(u'-', 1, 1).toInt();
}

Result<void> readLoadedRange(const JsonValue &json, ViewRequest &request)
{
    request.variablesAge = Millis(std::clamp<qint64>(json["variablesAge"].integer(), 0, year2200));
    if (json["loadedFrom"].isNull() && json["loadedTo"].isNull())
        return {};
    const qint64 from = json["loadedFrom"].integer(-1);
    const qint64 to = json["loadedTo"].integer(-1);
    if (from < 0 || from >= year2200)
        return wrong(u"loadedFrom"_s, json["loadedFrom"],
                     userText("expected.unixMillis", u"Unix time in milliseconds, before the year 2200"_s));
    if (to < from || to >= year2200)
        return wrong(u"loadedTo"_s, json["loadedTo"],
                     userText("expected.unixMillisAfterLoadedFrom", u"Unix time in milliseconds, not before loadedFrom"_s));
    request.loadedRange = TimeRange{TimePoint(Millis(from)), TimePoint(Millis(to))};
    return {};
}

} // namespace

Result<ViewRequest> readViewRequest(const JsonValue &json)
{
    if (!json.isObject())
        return wrong(u"The request body"_s, json, userText("expected.object", u"an object"_s));
    ViewRequest request;
    request.from = textOf(json["from"]);
    request.to = textOf(json["to"]);
    request.timezone = json["timezone"].string();
    request.browserZone = json["browserZone"].string();
    request.compareWith = json["compareWith"].string();
    request.rounded = json["rounded"].string();
    request.weekStart = json["weekStart"].string();
    if (json["window"].isObject())
        request.window = {std::clamp(json["window"]["width"].number(1'000), 100.0, 20'000.0), std::clamp(json["window"]["height"].number(1'000), 100.0, 20'000.0)};
    readVariables(json["variables"], request.variables);
    readTabs(json, request);
    if (auto read = readPanels(json["panels"], request); !read)
        return tl::unexpected(read.error());
    if (auto read = readLoadedRange(json, request); !read)
        return tl::unexpected(read.error());
    TRY(readShownState(json["shown"], request));
    TRY(readOpenRows(json, request));
    TRY(readAnnotationSwitches(json["annotations"], request));
    TRY(readDataChoice(json["data"], request));
    request.exportTo = TRY(readQueryDestination(json["exportTo"]));
    request.inspect = json["inspect"].boolean() || request.data || request.exportTo;
    request.panelsOnly = json["panelsOnly"].boolean();
    request.reuse = json["reuse"].boolean();
    if (request.reuse)
        request.now = TRY(readViewMoment(json["now"]));
    request.stages = json["stages"].boolean();
    return request;
}

Result<std::optional<TimePoint>> readViewMoment(const JsonValue &now)
{
    if (!now.exists())
        return std::nullopt;
    if (now.integer(-1) < 0 || now.integer() >= year2200)
        return wrong(u"now"_s, now, userText("expected.unixMillis", u"Unix time in milliseconds, before the year 2200"_s));
    return TimePoint(Millis(now.integer()));
}

Result<QTimeZone> zoneNamed(std::string_view name)
{
    const auto zone = parseDashboardZone(name);
    if (!zone)
        return fail(ErrorCode::InvalidInput,
                    userText("panels.invalidTimeZone", u"timezone is %1: expected a name such as Europe/Berlin"_s,
                             QString::fromUtf8(name.data(), static_cast<qsizetype>(std::min<std::size_t>(name.size(), 100)))));
    return zone;
}

} // namespace mdash
