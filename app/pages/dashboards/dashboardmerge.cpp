#include "pages/dashboards/dashboardmerge.h"

#include "base/try.h"
#include "base/utf8.h"
#include "models/dashboarddiff.h"
#include "models/dashboardtext.h"
#include "pages/dashboards/jsonmerge.h"
#include "panels/upgrade/dashboardfile.h"
#include "panels/upgrade/dashboardforms.h"

#include <QCoreApplication>

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct MergeTexts
{
    Q_DECLARE_TR_FUNCTIONS(DashboardChanges)
};

/// A dashboard in the structure of schema v2: panels by name, and a frame whose lists reference them.
struct MergeSide
{
    JsonTree panels = JsonTree::object(), frame;
    std::string schema; // empty for a classic dashboard

    [[nodiscard]] bool isV2() const { return !schema.empty(); }
};

std::string placedName(const JsonTree &entry)
{
    return std::string(entry["spec"]["element"]["name"].text());
}

void takeOutPanels(JsonTree &container, JsonTree &panels)
{
    if (container["rows"].isArray()) {
        for (JsonTree &row : container.at("rows").writableElements())
            takeOutPanels(row, panels);
    }
    if (!container["panels"].isArray())
        return;
    for (JsonTree &entry : container.at("panels").writableElements()) {
        std::string name = "panel-" + (entry["id"].isNull() ? entry["title"].json() : entry["id"].json());
        while (panels.has(name))
            name += '+';
        JsonTree place;
        place.at("spec").at("element").set("name", name);
        if (entry["panels"].isArray())
            place.set("panels", std::exchange(entry.at("panels"), JsonTree::array()));
        panels.at(name).set("spec", std::move(entry));
        takeOutPanels(place, panels);
        entry = std::move(place);
    }
}

void putBackPanels(JsonTree &container, JsonTree &panels)
{
    if (container["rows"].isArray()) {
        for (JsonTree &row : container.at("rows").writableElements())
            putBackPanels(row, panels);
    }
    if (!container["panels"].isArray())
        return;
    JsonTree list = JsonTree::array();
    for (JsonTree &place : container.at("panels").writableElements()) {
        if (!panels.has(placedName(place))) // the two sides moved the panel to different places
            continue;
        JsonTree panel = panels.take(placedName(place)).take("spec");
        putBackPanels(place, panels);
        if (place.has("panels"))
            panel.set("panels", place.take("panels"));
        list.append(std::move(panel));
    }
    container.set("panels", std::move(list));
}

Result<MergeSide> mergeSideOf(std::string_view text)
{
    const std::string json = TRY(dashboardInFile(text));
    return JsonDocument::parse(json).map([](const JsonDocument &document) {
        MergeSide side{.frame = JsonTree(document.root())};
        side.frame.remove("version"); // drafts have no version
        if (dashboardFormOf(document.root()).isV2) {
            side.schema = storedVersionOf(document.root());
            side.panels = JsonTree::object(std::exchange(side.frame.at("elements"), JsonTree::object()).members());
        } else {
            takeOutPanels(side.frame, side.panels);
        }
        return side;
    });
}

/// Renames the frame's references to the panels in @p names. An empty new name removes the reference.
void renamePlaces(JsonTree &frame, const std::map<std::string, std::string> &names)
{
    if (frame.isObject()) {
        if (const auto found = names.find(placedName(frame)); found != names.end())
            frame.at("spec").at("element").set("name", found->second);
        for (auto &each : frame.writableMembers())
            renamePlaces(each.second, names);
    } else if (frame.isArray()) {
        std::erase_if(frame.writableElements(), [&names](const JsonTree &entry) {
            const auto found = names.find(placedName(entry));
            return found != names.end() && found->second.empty();
        });
        for (JsonTree &entry : frame.writableElements())
            renamePlaces(entry, names);
    }
}

/// Updates references by panel id: queries that reuse another panel's results, and annotation filters.
void renumberPanelUses(JsonTree &value, const std::map<std::int64_t, std::int64_t> &ids)
{
    const auto renumber = [&ids](JsonTree &id) {
        if (const auto found = ids.find(id.integer()); found != ids.end())
            id = found->second;
    };
    if (value.isArray()) {
        for (JsonTree &entry : value.writableElements())
            renumberPanelUses(entry, ids);
    } else if (value.isObject()) {
        for (auto &[name, inner] : value.writableMembers()) {
            if (name == "panelId")
                renumber(inner);
            else if (name == "filter" && inner["ids"].isArray())
                std::ranges::for_each(inner.at("ids").writableElements(), renumber);
            else
                renumberPanelUses(inner, ids);
        }
    }
}

/// Editors assign the next free id to a new panel, so panels added on both sides can have the same id.
void renumberNewPanels(const MergeSide &base, MergeSide &mine, const MergeSide &theirs)
{
    std::int64_t id = 0;
    for (const MergeSide *side : std::initializer_list<const MergeSide *>{&base, &mine, &theirs}) {
        for (const auto &each : side->panels.members())
            id = std::max(id, std::min<std::int64_t>(each.second["spec"]["id"].integer(), 1LL << 52));
    }
    std::map<std::string, std::string> names;
    std::map<std::int64_t, std::int64_t> ids;
    for (auto &[name, panel] : mine.panels.writableMembers()) {
        if (base.panels.has(name) || !theirs.panels.has(name) || isSameJson(panel, theirs.panels[name]))
            continue;
        std::string fresh;
        while (fresh.empty() || mine.panels.has(fresh) || theirs.panels.has(fresh))
            fresh = "panel-" + std::to_string(++id);
        if (panel["spec"]["id"].isNumber())
            ids[panel["spec"]["id"].integer()] = id;
        panel.at("spec").set("id", id);
        names[name] = fresh;
        name = fresh;
    }
    renamePlaces(mine.frame, names);
    renumberPanelUses(mine.panels, ids);
    renumberPanelUses(mine.frame, ids);
}

/// Groups conflicts by dashboard part and decides which side wins each.
class PartConflicts
{
public:
    explicit PartConflicts(const QSet<QString> &yielded) : m_yielded(yielded) {}

    bool ofPanel(const JsonConflict &conflict, const MergeSide &mine, const MergeSide &theirs)
    {
        const std::string name = conflict.path.value(0).toStdString();
        const QString title = fromUtf8((mine.panels.has(name) ? mine : theirs).panels[name]["spec"]["title"].text(name));
        return record(u"panel/"_s + conflict.path.value(0), MergeTexts::tr("Panel %1").arg(title), conflict.path.mid(2), conflict);
    }
    bool ofFrame(const JsonConflict &conflict)
    {
        const QString top = conflict.path.value(0);
        const qsizetype named = top == "variables"_L1 ? 1 : top == "templating"_L1 ? 2 : -1;
        if (const QString name = conflict.path.value(named); !name.isEmpty())
            return record(u"variable/"_s + name, MergeTexts::tr("Variable %1").arg(name), conflict.path.mid(named + 1), conflict);
        if (top == "layout"_L1 || top == "panels"_L1 || top == "rows"_L1)
            return record(u"layout"_s, MergeTexts::tr("Layout"), conflict.path, conflict);
        return record(u"setting/"_s + top, MergeTexts::tr("Settings"), conflict.path, conflict);
    }

    std::vector<MergeConflict> all;

private:
    bool record(const QString &key, const QString &name, const QStringList &path, const JsonConflict &conflict)
    {
        // The y position changes as a side effect when other panels move, so it is not reported as a conflict.
        if (path == QStringList{u"gridPos"_s, u"y"_s} || (key == "layout"_L1 && path.endsWith(u"y"_s)))
            return true;
        auto found = std::ranges::find(all, key, &MergeConflict::key);
        if (found == all.end())
            found = all.insert(found, {key, name, {}, {}});
        if (!path.isEmpty()) {
            found->what.append(path.join(u'.'));
            found->lines += u' ' + path.join(u'.') + u":\n"_s;
        }
        const auto linesOf = [](const JsonTree *value) { return value ? QString::fromStdString(withLines(value->json())) : QString(); };
        found->lines += lineDiff(linesOf(conflict.theirs), linesOf(conflict.mine)) + u'\n';
        return !m_yielded.contains(key);
    }

    const QSet<QString> &m_yielded;
};

/// Aligns the frames with the merged panels. A deleted panel is removed from every frame. A panel that is kept although one side deleted it
/// counts as newly placed.
void resolvePositions(const JsonTree &panels, MergeSide &base, MergeSide &mine, MergeSide &theirs)
{
    std::map<std::string, std::string> gone, rescued;
    for (const auto &each : base.panels.members()) {
        if (!panels.has(each.first))
            gone[each.first] = {};
        else if (!mine.panels.has(each.first) || !theirs.panels.has(each.first))
            rescued[each.first] = {};
    }
    for (MergeSide *side : {&base, &mine, &theirs})
        renamePlaces(side->frame, gone);
    renamePlaces(base.frame, rescued);
}

} // namespace

Result<MergedDashboard> mergeDashboards(std::string_view baseText, std::string_view myText, std::string_view theirText,
                                        const QSet<QString> &yielded)
{
    auto base = TRY(mergeSideOf(baseText));
    auto mine = TRY(mergeSideOf(myText));
    auto theirs = TRY(mergeSideOf(theirText));
    if (base.schema != mine.schema || base.schema != theirs.schema)
        return fail(ErrorCode::InvalidInput, MergeTexts::tr("The versions cannot be merged, because they use different schemas."));
    renumberNewPanels(base, mine, theirs);
    PartConflicts conflicts(yielded);
    JsonTree panels = mergedJson(base.panels, mine.panels, theirs.panels,
                                 [&](const JsonConflict &conflict) { return conflicts.ofPanel(conflict, mine, theirs); });
    resolvePositions(panels, base, mine, theirs);
    JsonTree whole =
        mergedJson(base.frame, mine.frame, theirs.frame, [&](const JsonConflict &conflict) { return conflicts.ofFrame(conflict); });
    if (base.isV2()) {
        whole.set("elements", std::move(panels));
    } else {
        putBackPanels(whole, panels);
        for (const auto &orphaned : panels.members()) // the panel's row was deleted
            whole.at("panels").append(orphaned.second["spec"]);
    }
    return MergedDashboard{withLines(whole.json()), std::move(conflicts.all)};
}

} // namespace mdash::console
