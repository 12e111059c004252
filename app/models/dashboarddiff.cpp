#include "models/dashboarddiff.h"

#include "base/utf8.h"
#include "models/dashboardtext.h"
#include "panels/upgrade/dashboardfile.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/jsontree.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ChangeTexts
{
    Q_DECLARE_TR_FUNCTIONS(DashboardChanges)
};

struct DashboardParts
{
    struct Part
    {
        QString key, name;
        JsonTree content;
    };

    void add(QString key, const QString &name, JsonTree content)
    {
        if (places.contains(key)) // ids may be missing or duplicated
            key += u'/' + QString::number(++repeats[key]);
        places.insert(key, all.size());
        all.push_back({key, name, std::move(content)});
    }
    void addPanel(const std::string &id, JsonTree panel)
    {
        const QString title = fromUtf8(panel["title"].text(id));
        const QString name = (panel["type"].text() == "row" ? ChangeTexts::tr("Row %1") : ChangeTexts::tr("Panel %1")).arg(title);
        add(u"panel/"_s + fromUtf8(id), name, std::move(panel));
    }
    void addVariable(const JsonTree &variable)
    {
        const QString name = fromUtf8(variable["name"].text());
        add(u"variable/"_s + name, ChangeTexts::tr("Variable %1").arg(name), variable);
    }
    void takePanelsOf(JsonTree &container)
    {
        for (const JsonTree panels = container.take("panels"); JsonTree panel : panels.elements()) {
            takePanelsOf(panel);
            addPanel(panel["id"].json(), panel);
        }
    }

    std::vector<Part> all;
    QHash<QString, std::size_t> places;
    QHash<QString, int> repeats;
};

DashboardParts partsOfDashboard(JsonTree dashboard, bool isV2)
{
    DashboardParts parts;
    for (const std::string_view name : {"id", "uid", "version"})
        dashboard.remove(name);
    if (isV2) {
        for (const JsonTree elements = dashboard.take("elements"); const auto &[name, element] : elements.members())
            parts.addPanel(name, element["spec"]);
        for (const JsonTree variables = dashboard.take("variables"); const JsonTree &variable : variables.elements())
            parts.addVariable(JsonTree(variable["spec"]).set("kind", variable["kind"]));
        parts.add(u"layout"_s, ChangeTexts::tr("Layout"), dashboard.take("layout"));
    } else {
        parts.takePanelsOf(dashboard);
        if (JsonTree *rows = dashboard.find("rows")) {
            for (JsonTree &row : rows->writableElements())
                parts.takePanelsOf(row);
        }
        if (JsonTree *templating = dashboard.find("templating")) {
            for (const JsonTree variables = templating->take("list"); const JsonTree &variable : variables.elements())
                parts.addVariable(variable);
        }
    }
    parts.add(u"dashboard"_s, ChangeTexts::tr("Settings"), std::move(dashboard));
    return parts;
}

std::set<std::string> differingFields(const JsonTree &before, const JsonTree &after)
{
    std::set<std::string> names;
    for (const JsonTree *side : {&before, &after}) {
        for (const auto &each : side->members()) {
            if (!isSameJson(before[each.first], after[each.first]))
                names.insert(each.first);
        }
    }
    return names;
}

JsonTree queriesByName(const JsonTree &panel)
{
    JsonTree queries = JsonTree::object();
    for (const JsonTree &query : panel["targets"].elements())
        queries.set(query["refId"].text("A"), query);
    for (const JsonTree &query : panel["data"]["spec"]["queries"].elements())
        queries.set(query["spec"]["refId"].text("A"), query);
    return queries;
}

QStringList describeDifference(const JsonTree &before, const JsonTree &after)
{
    QStringList what;
    for (const std::string &query : differingFields(queriesByName(before), queriesByName(after)))
        what.append(ChangeTexts::tr("query %1").arg(fromUtf8(query)));
    const bool hasQueries = !what.isEmpty();
    for (const std::string &name : differingFields(before, after)) {
        if (!hasQueries || (name != "targets" && name != "data"))
            what.append(name == "gridPos" ? ChangeTexts::tr("position or size") : fromUtf8(name));
    }
    return what;
}

QString linesOfPart(const JsonTree &content)
{
    return QString::fromStdString(withLines(content.json()));
}

/// The names of the variables in @p parts that also exist in @p other, one per line.
QString orderOfSharedVariables(const DashboardParts &parts, const DashboardParts &other)
{
    QString lines;
    for (const auto &[key, name, content] : parts.all) {
        if (key.startsWith("variable/"_L1) && other.places.contains(key))
            lines += name + u'\n';
    }
    return lines;
}

std::vector<PartChange> changesOfParts(const DashboardParts &before, const DashboardParts &after)
{
    std::vector<PartChange> changes;
    for (const auto &[key, name, content] : after.all) {
        if (!before.places.contains(key)) {
            changes.push_back({key, name, PartChange::Kind::Added, {}, lineDiff({}, linesOfPart(content))});
        } else if (const JsonTree &old = before.all[before.places.value(key)].content; !isSameJson(old, content)) {
            changes.push_back(
                {key, name, PartChange::Kind::Changed, describeDifference(old, content), lineDiff(linesOfPart(old), linesOfPart(content))});
        }
    }
    for (const auto &[key, name, content] : before.all) {
        if (!after.places.contains(key))
            changes.push_back({key, name, PartChange::Kind::Removed, {}, lineDiff(linesOfPart(content), {})});
    }
    if (const QString old = orderOfSharedVariables(before, after), now = orderOfSharedVariables(after, before); old != now)
        changes.push_back({u"variables"_s, ChangeTexts::tr("Settings"), PartChange::Kind::Changed, {u"variables"_s}, lineDiff(old, now)});
    return changes;
}

/// Diffs by longest common subsequence. If the table would be too large, falls back to removing the old lines and adding the new ones.
QStringList markedLines(const QStringList &before, const QStringList &after)
{
    const qsizetype width = after.size() + 1;
    const bool isSmall = (before.size() + 1) * width <= 16'000'000;
    std::vector<quint16> table(static_cast<std::size_t>(isSmall ? (before.size() + 1) * width : 1));
    const auto common = [&](qsizetype i, qsizetype k) -> quint16 & { return table.at(static_cast<std::size_t>(i * width + k)); };
    for (qsizetype i = before.size() - 1; isSmall && i >= 0; --i) {
        for (qsizetype k = after.size() - 1; k >= 0; --k)
            common(i, k) =
                before[i] == after[k] ? static_cast<quint16>(common(i + 1, k + 1) + 1) : std::max(common(i + 1, k), common(i, k + 1));
    }
    QStringList marked;
    for (qsizetype i = 0, k = 0; i < before.size() || k < after.size();) {
        if (i < before.size() && k < after.size() && before[i] == after[k]) {
            marked.append(u' ' + before[i++]);
            ++k;
        } else if (k == after.size() || (i < before.size() && (!isSmall || common(i + 1, k) >= common(i, k + 1)))) {
            marked.append(u'-' + before[i++]);
        } else {
            marked.append(u'+' + after[k++]);
        }
    }
    return marked;
}

} // namespace

bool isSameJson(const JsonTree &a, const JsonTree &b)
{
    if (a.isArray() && b.isArray())
        return std::ranges::equal(a.elements(), b.elements(), isSameJson);
    if (!a.isObject() || !b.isObject())
        return a == b;
    return a.members().size() == b.members().size() &&
           std::ranges::all_of(a.members(), [&b](const auto &each) { return b.has(each.first) && isSameJson(each.second, b[each.first]); });
}

Result<std::vector<PartChange>> changesBetween(std::string_view before, std::string_view after)
{
    const auto read = [](const std::string &json) { return JsonDocument::parse(json); };
    auto old = dashboardInFile(before).and_then(read), now = dashboardInFile(after).and_then(read);
    const bool isV2 = old && now && (dashboardFormOf(old->root()).isV2 || dashboardFormOf(now->root()).isV2);
    if (isV2 && storedVersionOf(old->root()) != storedVersionOf(now->root())) {
        old = dashboardSpecAs(old->root(), "v2").and_then(read);
        now = dashboardSpecAs(now->root(), "v2").and_then(read);
    }
    if (!old || !now)
        return tl::unexpected(old ? now.error() : old.error());
    return changesOfParts(partsOfDashboard(JsonTree(old->root()), isV2), partsOfDashboard(JsonTree(now->root()), isV2));
}

QString lineDiff(const QString &before, const QString &after)
{
    constexpr qsizetype around = 3, maxLines = 2'000, maxLineLength = 2'000;
    const QStringList marked = markedLines(before.split(u'\n', Qt::SkipEmptyParts), after.split(u'\n', Qt::SkipEmptyParts));
    const auto isChanged = [](const QString &line) { return !line.startsWith(u' '); };
    const QString gap = u"…"_s;
    QStringList shown;
    for (qsizetype i = 0; i < marked.size(); ++i) {
        const auto first = marked.begin() + std::max<qsizetype>(0, i - around),
                   end = marked.begin() + std::min(marked.size(), i + around + 1);
        if (shown.size() < maxLines && std::any_of(first, end, isChanged))
            shown.append(marked[i].size() > maxLineLength ? marked[i].left(maxLineLength) + gap : marked[i]);
        else if (!shown.endsWith(gap))
            shown.append(gap);
    }
    return shown.join(u'\n');
}

std::pair<QString, QString> sidesOf(const QString &lines)
{
    QStringList before, after;
    const auto level = [&] {
        const qsizetype count = std::max(before.size(), after.size());
        before.resize(count);
        after.resize(count);
    };
    for (const QString &line : lines.split(u'\n')) {
        const bool isRemoved = line.startsWith(u'-'), isAdded = line.startsWith(u'+');
        if (!isRemoved && !isAdded)
            level();
        if (!isAdded)
            before.append(line);
        if (!isRemoved)
            after.append(line);
    }
    level();
    return {before.join(u'\n'), after.join(u'\n')};
}

} // namespace mdash::console
