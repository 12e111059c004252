#include "features/views/panels/panelsservice.h"

#include "base/commontexts.h"
#include "base/queryinterval.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/views/panels/runlinks.h"
#include "features/views/panels/viewrun.h"
#include "model/accessdenied.h"
#include "panels/upgrade/jsontree.h"
#include "platform/work/knowncrashes.h"

#include <QPromise>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool mayQuery(const Principal &caller)
{
    return caller.role == OrgRole::Editor || caller.role == OrgRole::Admin || caller.isServerAdmin;
}

/// What the range of a view is, by the request or the dashboard.
struct ViewTime
{
    TimeRange range;
    QTimeZone zone = QTimeZone::utc();
    std::string rawFrom, rawTo;
};

Result<ViewTime> timeOf(const DashboardModel &model, const ViewRequest &request, TimePoint now)
{
    ViewTime time;
    const std::string &named = request.timezone.empty() ? model.time.timezone : request.timezone;
    const auto zone = zoneNamed(usesBrowserZone(model, request) ? request.browserZone : named);
    if (!zone && !request.timezone.empty() && !usesBrowserZone(model, request))
        return tl::unexpected(zone.error());
    time.zone = zone.value_or(QTimeZone::utc());
    time.rawFrom = request.from.empty() ? model.time.from : request.from;
    time.rawTo = request.to.empty() ? model.time.to : request.to;
    const bool isDelayed = request.now && !request.reuse; // a page takes its moment from the range that it shows
    if (const auto delay = parseMinInterval(model.time.nowDelay); delay && time.rawTo.starts_with("now") && !isDelayed)
        now -= *delay;
    const auto range = parseTimeRange(time.rawFrom, time.rawTo, now, {time.zone, weekStartOf(model, request), model.time.fiscalStart});
    if (!range)
        return tl::unexpected(range.error());
    time.range = *range;
    return time;
}

/// A member's browser sends the zone of their preferences, which already fall back on the default. A visitor has no preferences.
void applyDateDefaults(const DateSettings &dates, const DashboardModel &model, const ViewTerms &terms, ViewRequest &request)
{
    const bool lacksZone = request.browserZone.empty() || (terms.isForVisitor && model.time.timezone.empty());
    if (request.timezone.empty() && usesBrowserZone(model, request) && lacksZone)
        request.timezone = dates.zone;
    if (request.weekStart.empty())
        request.weekStart = dates.weekStart;
}

/// Those of @p former that existed when the dashboard was published, or that a variable has as its saved value.
std::vector<DataSourceEntry> sourcesMissedBy(const DashboardModel &model, const std::vector<FormerSource> &former, qint64 publishedAt)
{
    std::set<std::string> saved;
    for (const VariableModel &variable : model.variables) {
        if (variable.kind == VariableKind::DataSource)
            saved.insert(variable.currentValues.begin(), variable.currentValues.end());
    }
    std::vector<DataSourceEntry> missed;
    std::ranges::copy_if(former, std::back_inserter(missed), [&](const FormerSource &source) {
        return source.removedAt >= publishedAt || saved.contains(source.uid) || saved.contains(source.name);
    });
    return missed;
}

bool fits(const VariableOption &option, const QString &search)
{
    return search.isEmpty() || QString::fromStdString(option.text).contains(search, Qt::CaseInsensitive);
}

OptionsPage pageOf(const std::vector<VariableOption> &options, const std::string &search, std::size_t page)
{
    const QString wanted = QString::fromStdString(search);
    OptionsPage found;
    found.page = std::max<std::size_t>(page, 1);
    const std::size_t first = (found.page - 1) * mostOptions;
    for (const VariableOption &option : options) {
        if (!fits(option, wanted))
            continue;
        if (found.total >= first && found.options.size() < mostOptions)
            found.options.push_back(option);
        ++found.total;
    }
    return found;
}

using FinishOptions = std::function<void(Result<OptionsPage>)>;

/// Labels, or values of one, as the data source has them.
void answerFilter(const std::shared_ptr<VariableRun> &run, std::size_t index, const OptionsRequest &request, const FinishOptions &finish)
{
    const auto question = run->resolver().filterQuestion(index, request.label);
    if (!question) {
        finish(tl::unexpected(question.error()));
        return;
    }
    run->ask(*question, [run, finish, request](const VariableAnswer &values) {
        finish(values.and_then([](std::vector<std::string> found) {
            std::erase(found, "__name__"); // no selector takes it beside the name that it has
            return queryOptions(found, {}, 1);
        }).map([&](const std::vector<VariableOption> &options) { return pageOf(options, request.search, request.page); }));
    });
}

} // namespace

/// With the library panels that the caller may see.
Result<LoadedDashboardPtr> PanelsService::modelFor(const Principal &caller, DashboardId id, int version, std::string_view json)
{
    auto bare = m_models.load(id, version, json);
    if (!bare || (*bare)->libraryUids.isEmpty())
        return bare;
    const auto library = m_parts.sources.library(caller, (*bare)->libraryUids);
    if (!library && library.error().code != ErrorCode::Unavailable)
        return tl::unexpected(library.error());
    if (!library) {
        const LoadedDashboardPtr seen = m_models.lastShown(id, version, caller.userId);
        return seen ? seen : *bare;
    }
    const ModelCache::Key key{id.value, version, library->mark};
    auto whole = m_models.load(key, [&] {
        return library->models().map([&](LibraryModels models) { return ModelCache::Source{std::string(json), std::move(models)}; });
    });
    if (caller.userId.isSet())
        m_models.noteShown(key, caller.userId);
    return whole;
}

Result<PanelsService::Loaded> PanelsService::load(const Principal &caller, const QString &uid)
{
    auto stored = m_parts.sources.dashboard(caller, uid);
    if (!stored)
        return tl::unexpected(stored.error());
    auto dashboard = containedUnlessRefused(labelOfView(caller.orgId, *stored, {}),
                                            [&] { return modelFor(caller, stored->id, stored->version, *stored->json); });
    if (!dashboard)
        return tl::unexpected(dashboard.error());
    return Loaded{std::move(*stored), std::move(*dashboard)};
}

/// Asks the database only for a dashboard that lacks something.
std::vector<MissingSource> PanelsService::addStandInsOf(OrgId orgId, const Loaded &loaded, DataSourceList &sources, bool guesses)
{
    const std::vector<NamedSource> &named = loaded.dashboard->sources;
    if (std::ranges::all_of(named, [&](const NamedSource &each) { return sources.find(each.ref) != nullptr; }))
        return {};
    const auto choices = loaded.stored.id.isSet() ? m_parts.sources.sourceChoices(loaded.stored.id) : std::vector<SourceChoice>();
    const auto former = guesses ? m_parts.sources.formerSources(orgId) : std::vector<FormerSource>();
    return addSubstitutes(sources, named,
                          {.choices = choices ? std::optional(*choices) : std::nullopt,
                           .former = former.value_or(std::vector<FormerSource>()),
                           .guesses = guesses && former.has_value()});
}

Result<void> PanelsService::keepGuessedSources(OrgId orgId, const Loaded &loaded)
{
    DataSourceList sources = TRY(m_parts.sources.dataSources(orgId));
    std::vector<SourceChoice> choices = TRY(m_parts.sources.sourceChoices(loaded.stored.id));
    const std::vector<FormerSource> former = TRY(m_parts.sources.formerSources(orgId));
    const std::size_t chosen = choices.size();
    for (const MissingSource &missing : addSubstitutes(sources, loaded.dashboard->sources, {choices, former})) {
        if (!missing.isChosen && !missing.uid.empty())
            choices.push_back({missing.name, missing.type, missing.uid});
    }
    return choices.size() == chosen ? Result<void>() : m_parts.sources.keepSourceChoices(orgId, loaded.stored.id, choices);
}

Result<std::vector<MissingSource>> PanelsService::missingSources(const Principal &caller, std::string_view dashboard)
{
    return m_models.load({}, 0, dashboard).and_then([&](const LoadedDashboardPtr &upgraded) {
        return m_parts.sources.dataSources(caller.orgId).map([&](DataSourceList sources) {
            return addStandInsOf(caller.orgId, {{}, upgraded}, sources);
        });
    });
}

Result<void> PanelsService::chooseSources(const Principal &caller, const QString &uid, const std::vector<SourceChoice> &choices)
{
    const auto loaded = load(caller, uid);
    if (!loaded)
        return tl::unexpected(loaded.error());
    if (!loaded->stored.canEdit)
        return tl::unexpected(accessDenied(u"dashboards:write"_s));
    auto sources = m_parts.sources.dataSources(caller.orgId);
    if (!sources)
        return tl::unexpected(sources.error());
    const auto missing = addSubstitutes(*sources, loaded->dashboard->sources, {choices});
    for (const SourceChoice &choice : choices) {
        const auto isTaken = [&](const MissingSource &one) {
            return one.isChosen && one.name == choice.name && one.type == choice.type && one.uid == choice.uid;
        };
        if (std::ranges::none_of(missing, isTaken))
            return fail(
                ErrorCode::InvalidInput,
                withLabel(
                    u"choices"_s,
                    userText("panels.invalidSubstitute",
                             uR"("%1" for "%2" of type "%3": expected a data source of that type as the substitute for a missing one)"_s,
                             choice.uid, choice.name, choice.type)));
    }
    return m_parts.sources.keepSourceChoices(caller.orgId, loaded->stored.id, choices);
}

Result<std::shared_ptr<BodyStream>> PanelsService::view(const Principal &caller, const QString &uid, ViewRequest request)
{
    return load(caller, uid).and_then([&](Loaded loaded) { return view(caller, std::move(loaded), std::move(request), {}); });
}

Result<std::shared_ptr<BodyStream>> PanelsService::view(const Principal &caller, Loaded loaded, ViewRequest request, ViewTerms terms)
{
    const bool isTrusted = mayQuery(caller) && !request.hasUntrustedVariables;
    Prepared view = TRY(prepare(caller, std::move(loaded), std::move(request), isTrusted, std::move(terms)));
    return begin(std::move(view));
}

Result<ViewBody> PanelsService::sharedView(const Principal &caller, Loaded loaded, ViewRequest request, ViewTerms terms)
{
    const TimePoint now = m_parts.clock.now(); // before the range is computed, so that nothing expires later than its range
    Prepared view = TRY(prepare(caller, std::move(loaded), std::move(request), mayQuery(caller), std::move(terms)));
    ViewCacheAccess cache(m_views, view.subject, view.sources, now);
    if (auto lines = cache.findView(view.subject, m_parts.sources))
        return ViewBody(*std::move(lines));
    return begin(std::move(view), std::move(cache)).map([](const auto &stream) { return ViewBody(stream); });
}

Result<std::shared_ptr<BodyStream>> PanelsService::preview(const Principal &caller, std::string dashboard, ViewRequest request)
{
    auto upgraded = modelFor(caller, {}, 0, dashboard);
    if (!upgraded)
        return tl::unexpected(upgraded.error());
    Loaded loaded{{}, std::move(*upgraded)};
    // A draft has the chosen data sources and the annotations of the dashboard that it is made from.
    if (const std::string &uid = loaded.dashboard->model->uid; !uid.empty())
        loaded.stored = m_parts.sources.dashboard(caller, fromUtf8(uid)).value_or(StoredDashboard());
    loaded.stored.canEdit = true;
    Prepared view = TRY(prepare(caller, std::move(loaded), std::move(request), true));
    view.isPreview = true;
    return begin(std::move(view));
}

Result<std::shared_ptr<BodyStream>> PanelsService::trace(const Principal &caller, const std::string &sourceUid, const std::string &id,
                                                         ViewRequest request)
{
    const DataSourceList sources = TRY(m_parts.sources.dataSources(caller.orgId));
    const DataSourceEntry *source = findTraceSource(sources, sourceUid);
    if (!source)
        return fail(ErrorCode::NotFound, userText("links.targetNotFound", u"The link's data source \"%1\" was not found."_s, sourceUid));
    // With this query type, the data source refuses any text but an ID.
    const char *byId = queryLanguageOf(source->type) == QueryLanguage::TraceQl ? "traceId" : "";
    const JsonTree query = JsonTree::object({{"refId", "A"}, {"queryType", byId}, {"query", id}});
    const JsonTree panel = JsonTree::object({{"type", "traces"},
                                             {"datasource", JsonTree::object({{"uid", source->uid}, {"type", source->type}})},
                                             {"targets", JsonTree::array({query})}});
    std::string dashboard = R"({"schemaVersion":41,"panels":[)" + withMembersOfObject(panel.json(), {{"id", "1"}}) + "]}";
    LoadedDashboardPtr model = TRY(modelFor(caller, {}, 0, dashboard));
    Prepared view = TRY(prepare(caller, {{}, std::move(model)}, std::move(request), mayQuery(caller)));
    view.isPreview = true;
    return begin(std::move(view));
}

Result<PanelsService::Prepared> PanelsService::prepare(const Principal &caller, Loaded loaded, ViewRequest request, bool trusted,
                                                       ViewTerms terms)
{
    applyDateDefaults(m_parts.dates, *loaded.dashboard->model, terms, request);
    auto time = timeOf(*loaded.dashboard->model, request, request.now.value_or(m_parts.clock.now()));
    if (!time)
        return tl::unexpected(time.error());
    auto sources = terms.asksSources ? m_parts.sources.dataSources(caller.orgId) : DataSourceList();
    if (!sources)
        return tl::unexpected(sources.error());
    const QString orgName = loaded.dashboard->namesOrganisation ? m_parts.sources.organisationName(caller.orgId) : QString();
    if (terms.isPublished() && terms.asksSources) {
        const std::vector<FormerSource> former = TRY(m_parts.sources.formerSources(caller.orgId));
        const qint64 time = terms.publishedAt.value_or(std::numeric_limits<qint64>::max());
        sources->freeze(sourcesMissedBy(*loaded.dashboard->model, former, time), time);
    }
    auto missing = addStandInsOf(caller.orgId, loaded, *sources, !terms.isPublished());
    if (request.shownVersion == loaded.stored.version) // another version may have other defaults
        request.variables.merge(request.shownVariables);
    if (request.data && trusted)
        request.data->isRestricted = false;
    ViewSubject subject{caller,
                        std::move(loaded.stored),
                        std::move(loaded.dashboard),
                        std::move(request),
                        time->range,
                        time->zone,
                        time->rawFrom,
                        time->rawTo,
                        trusted,
                        orgName,
                        std::move(missing),
                        std::move(terms),
                        &m_parts.dates.formats};
    return Prepared{std::move(subject), std::move(*sources)};
}

Result<std::shared_ptr<BodyStream>> PanelsService::begin(Prepared view, ViewCacheAccess cache)
{
    const auto label = labelOfView(view.subject.caller.orgId, view.subject.stored, view.subject.dashboard->contentHash, view.isPreview);
    return containedUnlessRefused(label, [&]() -> Result<std::shared_ptr<BodyStream>> {
        auto stream = std::make_shared<BodyStream>();
        std::make_shared<ViewRun>(m_parts, std::move(view.subject), std::move(view.sources), stream, std::move(cache))->begin();
        return stream;
    });
}

QFuture<Result<OptionsPage>> PanelsService::options(const Principal &caller, const OptionsRequest &request)
{
    auto promise = std::make_shared<QPromise<Result<OptionsPage>>>();
    promise->start();
    auto future = promise->future();
    const auto finish = [promise](Result<OptionsPage> result) {
        promise->addResult(std::move(result));
        promise->finish();
    };
    auto loaded = load(caller, request.uid);
    const auto time = loaded ? timeOf(*loaded->dashboard->model, request.view, m_parts.clock.now()) : tl::unexpected(loaded.error());
    auto sources = m_parts.sources.dataSources(caller.orgId);
    if (!time || !sources) {
        finish(tl::unexpected(!time ? time.error() : sources.error()));
        return future;
    }
    addStandInsOf(caller.orgId, *loaded, *sources);
    const ViewSubject subject{caller, std::move(loaded->stored), loaded->dashboard, request.view, time->range, time->zone, time->rawFrom, time->rawTo, mayQuery(caller), {}};
    const auto builtIns = std::make_shared<Scope>(); // lives as long as the run's callback
    setBuiltIns(*builtIns, builtInsOf(subject));
    VariableContext context{subject.request.variables, std::move(*sources), subject.range, subject.mayQuery, builtIns.get()};
    auto run = std::make_shared<VariableRun>(m_parts, std::make_shared<RunSources>(m_parts.sources, caller), caller.orgId,
                                             loaded->dashboard->model, std::move(context), subject.movingEnds(), subject.zone);
    run->showFailureReasons(subject.showsFailureReasons());
    const auto index = run->resolver().indexOf(request.variable);
    if (!index) {
        finish(fail(ErrorCode::NotFound, userText("variables.notFound", u"Variable not found"_s)));
        return future;
    }
    // The run must not hold itself, or it would stay after a step that has reached a limit.
    run->begin([&running = *run, builtIns, finish, model = loaded->dashboard->model, index = *index, request] {
        const ResolvedVariable &variable = running.resolver().variables()[index];
        if (!variable.isDone())
            return;
        running.cancel();
        if (model->variables[index].kind == VariableKind::AdHoc)
            answerFilter(running.shared_from_this(), index, request, finish);
        else if (variable.state == ResolvedVariable::State::Failed)
            finish(fail(ErrorCode::BadGateway, variable.error));
        else
            finish(pageOf(variable.options, request.search, request.page));
    });
    return future;
}

Result<view::Links> PanelsService::spanLinks(const Principal &caller, const std::string &sourceUid, const LinkedSpan &span)
{
    const auto source = TRY(m_parts.sources.settings(caller.orgId, sourceUid));
    const JsonDocument settings = TRY(JsonDocument::parse(source->jsonData));
    const DataSourceList list = TRY(m_parts.sources.dataSources(caller.orgId));
    Scope scope;
    scope.set("__org.id", ScopeValue::single(std::to_string(caller.orgId.value)));
    return linksOfSpan(span, settings.root(), {.scope = &scope, .exploreTargets = exploreTargetsIn(list, m_parts.sources)});
}

} // namespace mdash
