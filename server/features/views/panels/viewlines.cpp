#include "features/views/panels/viewlines.h"

#include "api/codec/describedjson.h"
#include "api/views/panelviewjson.h"
#include "api/views/viewstream.h"
#include "features/views/panels/panelrun.h"
#include "panels/views/viewhtml.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const std::vector<std::string> refreshChoices{"5s", "10s", "30s", "1m", "5m", "15m", "30m", "1h", "2h", "1d"};

template<class Line>
std::string lineOf(const Line &line)
{
    return jsonOf(line) += '\n';
}

std::int64_t millisOf(TimePoint time)
{
    return time.time_since_epoch().count();
}

view::Placed placed(const PanelInstance &instance, const std::string &title, bool namesVariables)
{
    const PanelModel &panel = *instance.panel;
    view::Placed place{panel.id,        instance.repeatIndex, panel.type,      title,
                       instance.grid.x, instance.grid.y,      instance.grid.w, instance.grid.h};
    if (panel.isRow()) {
        place.collapsed = instance.collapsed;
        if (instance.collapsed)
            place.panels = instance.hiddenPanels;
    }
    if (instance.row)
        place.row = {instance.row->id, instance.row->repeatIndex};
    place.transparent = panel.transparent;
    if (!instance.tabParameter.empty())
        place.tab = view::PlacedTab{instance.tabParameter, instance.tabSlug};
    if (panel.autoGrid)
        place.autoGrid = {panel.autoGrid->columns, panel.autoGrid->minWidth, panel.autoGrid->rowHeight};
    place.fillScreen = panel.fillsScreen;
    place.shownWithData = instance.shownWithData;
    if (namesVariables)
        place.repeatValues = repeatValuesOf(instance);
    return place;
}

std::string stateName(ResolvedVariable::State state)
{
    switch (state) {
    case ResolvedVariable::State::Ready: return "ready";
    case ResolvedVariable::State::Failed: return "error";
    case ResolvedVariable::State::Waiting:
    case ResolvedVariable::State::Asked: break;
    }
    return "loading";
}

view::SnapshotFacts snapshotFacts(const DashboardModel &model, TimePoint takenAt)
{
    constexpr int hidden = 2;
    view::SnapshotFacts facts{millisOf(takenAt), {}};
    for (const VariableModel &variable : model.variables) {
        std::string text;
        for (const std::string &one : variable.currentTexts)
            text.append(text.empty() ? "" : " + ").append(one);
        if (variable.hide != hidden && variable.kind != VariableKind::Constant && !text.empty())
            facts.variables.push_back({variable.label.empty() ? variable.name : variable.label, std::move(text)});
    }
    return facts;
}

std::vector<view::AnnotationSwitch> annotationSwitchesOf(const DashboardModel &model, const std::vector<const AnnotationModel *> &enabled)
{
    const std::set<const AnnotationModel *> on(enabled.begin(), enabled.end());
    std::vector<view::AnnotationSwitch> switches;
    for (const AnnotationModel &query : model.annotations) {
        if (!query.hidden)
            switches.push_back({query.key, query.name, on.contains(&query)});
    }
    return switches;
}

/// Empty unless the item has an end tag or a `<br>`, so that a text such as `List<String>` stays as it is.
std::vector<view::TextNode> annotationNodesOf(const AnnotationItem &item)
{
    const auto isHtml = [](std::string_view text) { return text.find("</") != text.npos || text.find("<br") != text.npos; };
    if (!isHtml(item.title) && !isHtml(item.text))
        return {};
    std::string html;
    bool isInTag = false;
    for (const char c : item.title + (item.title.empty() || item.text.empty() ? "" : "\n") + item.text) {
        isInTag = c == '<' || (isInTag && c != '>');
        html += c == '\n' && !isInTag ? std::string_view("<br>") : std::string_view(&c, 1);
    }
    return sanitisedHtml(html);
}

/// As view::PanelLine, with a member that is JSON already.
std::string panelLineWith(const WantedPanel &wanted, const std::string &etag, std::string_view member, std::string_view value)
{
    std::string text;
    text.reserve(value.size() + 128);
    JsonWriter json(text);
    json.beginObject().member("kind", "panel").member("id", wanted.id);
    if (wanted.repeatIndex)
        json.member("repeatIndex", *wanted.repeatIndex);
    json.member("etag", etag).rawMember(member, value).endObject();
    text += '\n';
    return text;
}

} // namespace

std::string dashboardLine(const DashboardModel &model, const DashboardHead &head, const Layout &layout, const std::vector<std::string> &titles)
{
    view::DashboardLine line;
    line.uid = head.uid;
    line.version = head.version;
    line.orgId = head.orgId;
    line.title = head.title;
    line.tags = model.tags;
    line.description = model.description;
    line.range = {millisOf(head.range.from), millisOf(head.range.to), {head.rawFrom, head.rawTo}};
    line.timezone = head.timezone;
    line.dateFormats = head.dateFormats;
    line.refresh = model.time.refresh;
    line.refreshChoices = model.time.refreshChoices.empty() ? refreshChoices : model.time.refreshChoices;
    for (const JsonValue &range : model.time.quickRanges)
        line.quickRanges.push_back(
            {std::string(range["display"].string()), std::string(range["from"].string()), std::string(range["to"].string("now"))});
    if (head.weekStart != Qt::Monday)
        line.weekStart = head.weekStart % 7; // 0 is Sunday
    line.fiscalStart = model.time.fiscalStart;
    line.graphTooltip = model.graphTooltip;
    line.hideTimePicker = model.time.hidden;
    line.links = head.links;
    if (head.enabledAnnotations)
        line.annotationSwitches = annotationSwitchesOf(model, *head.enabledAnnotations);
    line.missingSources = head.missingSources;
    for (const VariableModel &variable : model.variables) {
        if (head.namesVariables)
            line.variables.push_back(variable.key);
    }
    line.sections = model.hasSections;
    for (std::size_t i = 0; i < layout.instances.size(); ++i)
        line.layout.push_back(placed(layout.instances[i], titles[i], head.namesVariables));
    for (const auto *notices : {&model.notices, &layout.notices}) {
        for (const UserText &text : *notices)
            line.notices.push_back({"warning", text});
    }
    if (!head.unknownZone.empty())
        line.notices.push_back(
            {"warning", userText("panels.unknownTimeZone", u"The server does not know the time zone %1, so days start at midnight UTC."_s,
                                 head.unknownZone.substr(0, 100))});
    if (!head.folderUid.empty())
        line.folder = {head.folderUid, head.folderTitle};
    line.canEdit = head.canEdit;
    line.starred = head.isStarred;
    if (head.staleSince)
        line.staleSince = millisOf(*head.staleSince);
    if (head.snapshotTakenAt)
        line.snapshot = snapshotFacts(model, *head.snapshotTakenAt);
    return lineOf(line);
}

std::string variableLine(const VariableModel &variable, const ResolvedVariable &resolved)
{
    view::VariableLine line;
    line.name = variable.key;
    if (variable.section != 0)
        line.section = variable.section;
    line.label = variable.label.empty() ? variable.name : variable.label;
    line.type = variable.kind == VariableKind::Unknown ? "custom" : variable.typeName;
    line.hide = variable.hide;
    line.state = stateName(resolved.state);
    line.multi = variable.multi;
    line.allowCustomValue = variable.allowCustomValue && (variable.kind == VariableKind::Query || variable.kind == VariableKind::Custom ||
                                                          variable.kind == VariableKind::GroupBy);
    line.includeAll = variable.includeAll;
    line.current = {resolved.choice.texts, resolved.choice.values};
    for (std::size_t i = 0; i < std::min(resolved.options.size(), mostOptions); ++i)
        line.options.push_back({resolved.options[i].text, resolved.options[i].value});
    if (resolved.options.size() > mostOptions)
        line.more = resolved.options.size() - mostOptions;
    line.reset = resolved.isReset;
    line.error = resolved.error;
    return lineOf(line);
}

std::string rangeMembersOf(const TimeRange &range)
{
    return R"("range":{"from":)" + std::to_string(millisOf(range.from)) + R"(,"to":)" + std::to_string(millisOf(range.to));
}

std::pair<std::string_view, std::string_view> splitAtRange(std::string_view json, const TimeRange &range)
{
    const std::string members = rangeMembersOf(range);
    const std::size_t at = json.find(members);
    return {json.substr(0, at), at == std::string_view::npos ? std::string_view() : json.substr(at + members.size())};
}

EncodedPanel encodePanel(const WantedPanel &wanted, const PanelView &view, const TimeRange &range, Millis resolution,
                         std::string_view rowLines)
{
    std::string body;
    JsonWriter writer(body);
    writePanelView(writer, view);
    const auto [before, after] = splitAtRange(body, range);
    const auto rounded = [resolution](TimePoint time) { return time - time.time_since_epoch() % resolution; };
    std::string etag = etagOf(before);
    if (!after.empty())
        etag = etagOf(etag + rangeMembersOf({rounded(range.from), rounded(range.to)}) + etagOf(after));
    if (!rowLines.empty())
        etag = etagOf(etag + etagOf(rowLines));
    return {etag, std::make_shared<const SharedText>(panelLineWith(wanted, etag, "view", body))};
}

std::string samePanelLine(const WantedPanel &wanted)
{
    return panelLineWith(wanted, wanted.etag, "same", "true");
}

std::string annotationsLine(const std::vector<AnnotationItem> &items, const std::vector<Notice> &notices)
{
    view::AnnotationsLine line;
    line.notices = notices;
    for (const AnnotationItem &item : items)
        line.items.push_back({item.time,
                              item.timeEnd,
                              item.title,
                              item.text,
                              item.colour,
                              item.tags,
                              {item.panels.begin(), item.panels.end()},
                              annotationNodesOf(item)});
    return lineOf(line);
}

std::string rowsLine(std::vector<std::vector<view::Cell>> rows)
{
    return lineOf(view::RowsLine{"rows", std::move(rows)});
}

std::string responseLine(std::string json)
{
    return lineOf(view::ResponseLine{"response", std::move(json)});
}

std::string movedLine()
{
    return lineOf(view::MovedLine());
}

std::string errorLine(const Error &error)
{
    const view::PanelError shown = panelErrorOf(error);
    return lineOf(view::ErrorLine{"error", shown.messageId, shown.message});
}

std::string endLine(Millis took)
{
    return lineOf(view::EndLine{"end", took.count()});
}

} // namespace mdash
