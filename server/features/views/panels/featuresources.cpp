#include "features/views/panels/featuresources.h"

#include "api/codec/describedjson.h"
#include "api/views/missingsourcetypes.h"
#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "features/datasources/datasources/builtinsources.h"
#include "features/views/panels/storedannotations.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<StoredDashboard> FeatureSources::dashboard(const Principal &caller, const QString &uid)
{
    if (uid == configuredHomeUid)
        return StoredDashboard{.uid = uid.toStdString(), .json = std::make_shared<const std::string>(m_home)};
    return m_dashboards.get(caller, uid).map([&](const DashboardView &view) {
        StoredDashboard stored;
        stored.id = view.record.entry.id;
        stored.uid = view.record.entry.uid.toStdString();
        stored.version = view.record.entry.version;
        stored.json = view.body;
        if (!view.folders.empty()) {
            stored.folderUid = view.folders.back().uid.toStdString();
            stored.folderTitle = view.folders.back().title.toStdString();
        }
        stored.canEdit = view.right >= Right::Edit;
        stored.isStarred = view.record.isStarred;
        stored.staleFor = caller.staleFor;
        return stored;
    });
}

Result<std::vector<NamedDashboard>> FeatureSources::dashboardsTagged(const Principal &caller, const std::vector<std::string> &tags)
{
    SearchQuery query;
    query.folders = false;
    query.limit = 100;
    for (const std::string &tag : tags)
        query.tags << QString::fromStdString(tag);
    return m_search.search(caller, query).map([&](const std::vector<SearchHit> &hits) {
        std::vector<NamedDashboard> named;
        for (const SearchHit &hit : hits)
            named.push_back({hit.uid.toStdString(), hit.title.toStdString(), dashboardUrl(m_subUrl, hit.uid, hit.title).toStdString()});
        return named;
    });
}

Result<DataSourceList> FeatureSources::dataSources(OrgId orgId)
{
    auto found = m_dataSources.list(orgId).map([](const std::vector<DataSource> &sources) {
        std::vector<DataSourceEntry> entries;
        const auto add = [&](DataSourceEntry entry, const std::string &jsonData) {
            if (const auto json = JsonDocument::parse(jsonData))
                entry.minInterval = json->root()["timeInterval"].string();
            entries.push_back(std::move(entry));
        };
        for (const DataSource &source : sources)
            add({source.uid.toStdString(),
                 source.name.toStdString(),
                 source.type.toStdString(),
                 source.isDefault,
                 {},
                 source.id.value,
                 source.version,
                 source.createdAt,
                 source.formerNames},
                source.jsonData);
        for (const DataSourceSettings &source : builtInDataSources())
            add({source.uid, source.name, source.type, false}, source.jsonData);
        return DataSourceList(std::move(entries));
    });
    if (found) {
        m_seen.putList(orgId, *found);
    } else if (found.error().code == ErrorCode::Unavailable) {
        if (auto seen = m_seen.list(orgId))
            return *std::move(seen);
    }
    return found;
}

Result<std::vector<SourceChoice>> FeatureSources::sourceChoices(DashboardId id)
{
    return m_choices.find(id)
        .and_then([](const std::optional<QString> &json) {
            return json ? readResponse<SourceChoiceList>(json->toStdString()) : SourceChoiceList();
        })
        .map([](SourceChoiceList list) { return std::move(list.choices); });
}

Result<std::vector<FormerSource>> FeatureSources::formerSources(OrgId orgId)
{
    auto found = m_choices.formerSources(orgId);
    if (found) {
        m_seen.putFormer(orgId, *found);
    } else if (found.error().code == ErrorCode::Unavailable) {
        if (auto seen = m_seen.former(orgId))
            return *std::move(seen);
    }
    return found;
}

Result<void> FeatureSources::keepSourceChoices(OrgId orgId, DashboardId id, const std::vector<SourceChoice> &choices)
{
    return m_choices.put(orgId, id, QString::fromStdString(jsonOf(SourceChoiceList{choices})));
}

Result<LibraryState> FeatureSources::library(const Principal &caller, const QStringList &uids)
{
    return m_library.versions(caller, uids).map([&](const std::vector<LibraryVersion> &versions) {
        LibraryState state{{}, [this, orgId = caller.orgId, versions] { return m_library.models(orgId, versions); }};
        for (const LibraryVersion &each : versions)
            state.mark += u"%1.%2 "_s.arg(each.id).arg(each.version).toStdString();
        return state;
    });
}

Result<std::vector<AnnotationItem>> FeatureSources::storedAnnotations(const ViewSubject &subject, const Scope &scope,
                                                                      std::vector<Notice> &notices)
{
    return subject.caller.staleFor ? std::vector<AnnotationItem>() : storedAnnotationsOf(m_annotations, subject, scope, notices);
}

Result<std::vector<CorrelationLink>> FeatureSources::correlations(const Principal &caller)
{
    std::vector<CorrelationLink> links;
    if (caller.staleFor)
        return links;
    const std::vector<Correlation> stored = TRY(m_correlations.all(caller.orgId));
    for (const Correlation &each : stored)
        links.push_back({each.sourceUid.toStdString(), each.targetUid.toStdString(), each.label.toStdString(), each.config});
    return links;
}

QString FeatureSources::organisationName(OrgId orgId)
{
    const auto found = m_organisations.find(orgId);
    return found ? found->name : QString();
}

Result<std::shared_ptr<const DataSourceSettings>> FeatureSources::settings(OrgId orgId, const std::string &uid)
{
    auto found = m_dataSources.find(orgId, {{}, uid});
    if (found && !*found)
        return fail(ErrorCode::NotFound, userText("datasources.notFound", u"Data source not found"_s), u"datasources.notFound"_s);
    if (found) {
        m_seen.putSettings(orgId, uid, *found);
    } else if (found.error().code == ErrorCode::Unavailable) {
        if (auto seen = m_seen.settings(orgId, uid))
            return seen;
    }
    return found;
}

} // namespace mdash
