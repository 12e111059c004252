#include "panels/links/sourcelinks.h"

#include "base/commontexts.h"
#include "base/regex.h"
#include "base/regexbudget.h"
#include "base/utf8.h"
#include "panels/fields/viewmacros.h"
#include "panels/upgrade/jsontree.h"
#include "panels/views/viewexemplars.h"

#include <QRegularExpression>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct LinkSetting
{
    const char *list; // in jsonData
    const char *name; // the member of an entry that names the field
    const char *pattern; // the member that is a regular expression; or empty
};
constexpr LinkSetting derivedFieldsSetting{"derivedFields", "name", "matcherRegex"}, dataLinksSetting{"dataLinks", "field", "field"},
    exemplarsSetting{"exemplarTraceIdDestinations", "name", ""};

struct LinkEntry
{
    JsonValue json;
    std::optional<Regex> pattern;
};

Result<LinkEntry> readLinkEntry(const JsonValue &entry, const LinkSetting &setting)
{
    const auto refuse = [&entry](const char *key, const UserText &expected) {
        return fail(ErrorCode::InvalidInput,
                    withLabel(key, userText("validation.expectedGot", u"expected %1, got %2"_s, expected, entry[key].json())));
    };
    for (const char *key : {setting.name, setting.pattern}) {
        if (*key != '\0' && entry[key].string().empty())
            return refuse(key, userText("expected.string", u"a string"_s));
    }
    if (const std::string_view type = entry["matcherType"].string(); !type.empty() && type != "regex" && type != "label")
        return refuse("matcherType", userText("expected.oneOf", u"one of %1"_s, u"regex, label"_s));
    const std::string_view url = entry["url"].string(), fixedStart = url.substr(0, url.find('$'));
    if (entry["datasourceUid"].string().empty() && !fixedStart.empty() && !safeUrl(fixedStart))
        return fail(ErrorCode::InvalidInput, userText("links.scheme", u"url must be relative, or start with http, https or mailto"_s));
    if (*setting.pattern == '\0')
        return LinkEntry{entry, {}};
    return Regex::compile(entry[setting.pattern].string()).map([&entry](Regex regex) { return LinkEntry{entry, std::move(regex)}; });
}

/// The valid entries. The others add to @p problems.
std::vector<LinkEntry> readLinkEntries(const JsonValue &jsonData, const LinkSetting &setting, UserTextList &problems)
{
    constexpr std::size_t maxEntries = 100;
    const JsonValue list = jsonData[setting.list];
    if (list.isNull() || (list.isString() && list.string().empty()))
        return {};
    const QString path = u"jsonData."_s + QLatin1String(setting.list);
    if (!list.isArray() || list.size() > maxEntries) {
        problems.append(withLabel(path, userText("links.notList", u"expected a list of at most %1 entries"_s, maxEntries)));
        return {};
    }
    std::vector<LinkEntry> entries;
    const std::vector<JsonValue> given = list.elements();
    for (std::size_t i = 0; i < given.size(); ++i) {
        if (auto entry = readLinkEntry(given[i], setting))
            entries.push_back(*std::move(entry));
        else
            problems.append(withLabel(u"%1[%2]"_s.arg(path).arg(i), entry.error().detail));
    }
    return entries;
}

void appendFieldLink(Field &field, JsonTree link)
{
    const auto present = JsonDocument::parse(field.config.extraJson);
    JsonTree config = present ? JsonTree(present->root()) : JsonTree::object();
    config.at("links").append(std::move(link));
    field.config.extraJson = config.json();
}

void appendUrlLink(Field &field, const JsonValue &entry)
{
    if (const std::string_view url = entry["url"].string(); !url.empty())
        appendFieldLink(field,
                        JsonTree::object(
                            {{"origin", "Datasource"}, {"title", entry["urlDisplayLabel"].string()}, {"url", url}, {"targetBlank", true}}));
}

/// Makes @p link run @p query on the data source @p uid. False if the reader gets no such link.
bool leadToQuery(JsonTree &link, std::string_view uid, JsonTree query, const LinkRights &rights)
{
    if (rights.mayExplore) {
        link.set("internal", JsonTree::object({{"datasourceUid", uid}, {"query", std::move(query)}}));
        return true;
    }
    static const QRegularExpression oneVariable(uR"(^\s*\$(?|\{([\w.]+)(?::\w+)?\}|(\w+))\s*$)"_s);
    const auto id = oneVariable.match(fromUtf8((query.isObject() ? query.at("query") : query).text()));
    if (!id.hasMatch() || !rights.isTraceSource(uid))
        return false;
    link.set("url", "/traces/" + std::string(uid) + "/${" + id.captured(1).toStdString() + "}?orgId=${__org.id}&from=${__from}&to=${__to}");
    return true;
}

void appendQueryLink(Field &field, const JsonValue &entry, std::string_view query, const LinkRights &rights)
{
    JsonTree link = JsonTree::object({{"origin", "Datasource"}, {"title", entry["urlDisplayLabel"].string()}});
    if (leadToQuery(link, entry["datasourceUid"].string(), query, rights))
        appendFieldLink(field, link);
}

/// With a data source, `url` is the query.
void appendLogLink(Field &field, const JsonValue &entry, const LinkRights &rights)
{
    if (entry["datasourceUid"].string().empty())
        appendUrlLink(field, entry);
    else
        appendQueryLink(field, entry, entry["url"].string(), rights);
}

std::string firstMatchingLabel(const std::string &labels, const Regex &pattern)
{
    const auto document = JsonDocument::parse(labels);
    for (const auto &[name, value] : (document ? document->root() : JsonValue()).members()) {
        if (pattern.matches(name))
            return std::string(value.string());
    }
    return {};
}

std::string firstGroupInLine(const std::string &line, const Regex &pattern)
{
    const auto match = pattern.match(line);
    return std::string(match ? match->group(1) : "");
}

std::optional<Field> derivedField(const Frame &frame, const LinkEntry &entry)
{
    const bool isOfLabel = entry.json["matcherType"].string() == "label";
    const auto source = std::ranges::find(frame.fields, std::string(isOfLabel ? "labels" : "Line"), &Field::name);
    if (source == frame.fields.end() || source->type() != FieldType::String)
        return std::nullopt;
    Column values(FieldType::String);
    for (const std::string &text : source->values.strings()) {
        if (std::string value = (isOfLabel ? firstMatchingLabel : firstGroupInLine)(text, *entry.pattern); value.empty())
            values.appendNull();
        else
            values.append(std::move(value));
    }
    return plainField(std::string(entry.json["name"].string()), std::move(values));
}

/// Entries with one name share a field, and the matcher of the first.
void addDerivedFields(Frame &frame, const std::vector<LinkEntry> &entries, const LinkRights &rights)
{
    std::set<std::string_view> names;
    for (const LinkEntry &first : entries) {
        auto field = names.insert(first.json["name"].string()).second ? derivedField(frame, first) : std::nullopt;
        if (!field)
            continue;
        for (const LinkEntry &entry : entries) {
            if (entry.json["name"].string() == field->name)
                appendLogLink(*field, entry.json, rights);
        }
        frame.fields.push_back(*std::move(field));
    }
}

void addDocumentLinks(Frame &frame, const std::vector<LinkEntry> &entries, const LinkRights &rights)
{
    for (const LinkEntry &entry : entries) {
        for (Field &field : frame.fields) {
            if (entry.pattern->matches(field.name))
                appendLogLink(field, entry.json, rights);
        }
    }
}

void addExemplarLinks(Frame &frame, const std::vector<LinkEntry> &entries, const LinkRights &rights)
{
    for (const LinkEntry &entry : entries) {
        const auto field = std::ranges::find(frame.fields, entry.json["name"].string(), &Field::name);
        if (field == frame.fields.end())
            continue;
        if (!entry.json["datasourceUid"].string().empty())
            appendQueryLink(*field, entry.json, "${__value.raw}", rights);
        appendUrlLink(*field, entry.json);
    }
}

} // namespace

void addSourceLinks(Frames &frames, const JsonValue &jsonData, const LinkRights &rights)
{
    UserTextList problems;
    RegexBudget budget;
    const std::vector<LinkEntry> documentLinks = readLinkEntries(jsonData, dataLinksSetting, problems);
    for (Frame &frame : frames) {
        if (isExemplarFrame(frame))
            addExemplarLinks(frame, readLinkEntries(jsonData, exemplarsSetting, problems), rights);
        else if (frame.meta.preferredVisualisationType == "logs")
            addDerivedFields(frame, readLinkEntries(jsonData, derivedFieldsSetting, problems), rights);
        addDocumentLinks(frame, documentLinks, rights);
    }
    if (budget.hasFailed())
        problems.append(budget.result().error().detail);
    if (rights.mayExplore && !problems.empty())
        noteMissingLinks(frames, problems.front());
}

void noteMissingLinks(Frames &frames, const UserText &reason)
{
    if (!frames.empty())
        frames.front().meta.notices.push_back({"warning", userText("links.missing", u"Some links are missing. %1"_s, reason)});
}

void addCorrelationLinks(Frames &frames, const CorrelationLink &correlation, const LinkRights &rights)
{
    const auto document = JsonDocument::parse(correlation.config);
    const JsonValue config = document ? document->root() : JsonValue();
    JsonTree link = JsonTree::object({{"origin", "Correlations"}, {"title", correlation.label}});
    link.at("meta").set("transformations", JsonTree(config["transformations"]));
    if (config["type"].string() == "external") {
        link.set("url", config["target"]["url"].string());
        link.set("targetBlank", true);
    } else if (!leadToQuery(link, correlation.targetUid, JsonTree(config["target"]), rights)) {
        return;
    }
    for (Frame &frame : frames) {
        if (const auto field = std::ranges::find(frame.fields, config["field"].string(), &Field::name); field != frame.fields.end())
            appendFieldLink(*field, link);
    }
}

UserTextList linkSettingWarnings(const JsonValue &jsonData)
{
    UserTextList problems;
    for (const LinkSetting &setting : {derivedFieldsSetting, dataLinksSetting, exemplarsSetting})
        readLinkEntries(jsonData, setting, problems);
    return problems;
}

} // namespace mdash
