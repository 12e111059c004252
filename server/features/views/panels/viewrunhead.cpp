// The lines of a view that describe the dashboard and its variables.
#include "features/views/panels/viewrun.h"

#include "base/utf8.h"
#include "panels/fields/viewmacros.h"
#include "panels/sectionlayout.h"
#include "panels/variables/interpolate.h"
#include "platform/work/measured.h"

#include <algorithm>

namespace mdash {

void ViewRun::writeVariables()
{
    if (m_subject.request.panelsOnly || m_subject.terms.isForVisitor)
        return;
    const auto &resolved = variables().variables();
    for (std::size_t i = 0; i < resolved.size(); ++i) {
        if (!resolved[i].isDone() || !m_writtenVariables.insert(i).second)
            continue;
        std::string line;
        measureInto(m_variables->memory(), [&] { line = variableLine(model().variables[i], resolved[i]); });
        m_variableLines += line;
        m_stream->write(std::move(line));
    }
}

/// First at once, then again when all variables are known, if that changed anything. Visitors get no variable lines by which to
/// tell the two apart, so they get only the final one if the first could replace their layout or lack repeats.
void ViewRun::writeDashboard()
{
    const auto isClone = [](const PanelInstance &instance) { return instance.repeatIndex.has_value(); };
    const bool waits = m_subject.terms.isForVisitor && (m_subject.request.panels || std::ranges::any_of(m_layout.instances, isClone));
    const bool isFirst = m_dashboardLine.empty() && !waits;
    if (m_subject.request.panelsOnly || !(isFirst || variables().isDone()))
        return;
    std::string line;
    measureInto(m_variables->memory(), [&] {
        std::vector<std::string> titles;
        for (const PanelInstance &instance : m_layout.instances)
            titles.push_back(titleOf(instance));
        line = dashboardLine(model(), head(), m_layout, titles);
    });
    if (line == m_dashboardLine)
        return;
    m_dashboardLine = std::move(line);
    m_stream->write(m_dashboardLine);
}

DashboardHead ViewRun::head()
{
    DashboardHead head;
    head.uid = m_subject.stored.uid;
    head.version = m_subject.stored.version;
    head.title = model().title;
    head.folderUid = m_subject.stored.folderUid;
    head.folderTitle = m_subject.stored.folderTitle;
    head.canEdit = m_subject.stored.canEdit;
    head.isStarred = m_subject.stored.isStarred;
    if (m_subject.stored.staleFor)
        head.staleSince = m_begun - *m_subject.stored.staleFor;
    head.rawFrom = m_subject.rawFrom;
    head.rawTo = m_subject.rawTo;
    head.timezone = m_subject.request.timezone.empty() ? model().time.timezone : m_subject.request.timezone;
    if (const std::string &zone = usesBrowserZone(model(), m_subject.request) ? m_subject.request.browserZone : head.timezone;
        !zoneNamed(zone))
        head.unknownZone = zone;
    head.weekStart = weekStartOf(model(), m_subject.request);
    head.dateFormats = m_parts.dates.formats;
    head.range = m_subject.range;
    head.namesVariables = !m_subject.terms.isForVisitor;
    head.snapshotTakenAt = m_subject.terms.snapshotTakenAt;
    if (m_subject.terms.isForVisitor)
        return head;
    head.orgId = m_subject.caller.orgId.value;
    head.links = links();
    head.enabledAnnotations = enabledAnnotationsOf(m_subject);
    head.missingSources = m_subject.missingSources;
    return head;
}

std::string ViewRun::titleOf(const PanelInstance &instance) const
{
    if (instance.panel->title.find_first_of("$[") == std::string::npos)
        return repairedUtf8(instance.panel->title.substr(0, longestPanelTitle));
    const Scope scope = scopeOfInstance(instance, variables());
    Scope display(&scope);
    setDisplayBuiltIns(display, m_builtInValues, Millis(1'000));
    return repairedUtf8(interpolate(instance.panel->title, display, "text").substr(0, longestPanelTitle));
}

std::vector<view::Link> ViewRun::links()
{
    std::vector<view::Link> links;
    Scope scope(&variables().scope());
    setDisplayBuiltIns(scope, m_builtInValues, Millis(1'000));
    for (const LinkModel &given : model().links) {
        view::Link link;
        link.icon = given.icon;
        link.tooltip = interpolate(given.tooltip, scope, "text");
        link.newTab = given.newTab;
        const auto add = [&](const std::string &text, const std::string &url) {
            LinkModel target = given;
            target.url = url;
            link.text = text;
            link.url = linkAddress(target, scope, m_builtInValues);
            if (safeUrl(link.url))
                links.push_back(link);
        };
        if (given.kind == LinkModel::Kind::Url) {
            add(interpolate(given.title, scope, "text"), given.url);
        } else if (const auto named = m_parts.sources.dashboardsTagged(m_subject.caller, given.tags)) {
            if (given.asDropdown)
                link.menu = interpolate(given.title, scope, "text");
            for (const NamedDashboard &dashboard : *named) {
                if (dashboard.uid != m_builtInValues.dashboardUid)
                    add(dashboard.title, dashboard.url);
            }
        }
    }
    return links;
}

} // namespace mdash
