#include "features/views/panels/viewrun.h"

#include "base/utf8.h"
#include "features/views/panels/rowlines.h"
#include "features/views/panels/ruleproposal.h"
#include "model/failurereason.h"
#include "panels/fields/viewmacros.h"
#include "panels/sectionlayout.h"
#include "panels/variables/interpolate.h"
#include "panels/views/unsupportedoptions.h"
#include "panels/views/view.h"
#include "platform/work/continuation.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostQueriesAtOnce = 16;       // of one request, under way
constexpr std::size_t mostBytes = 256u << 20; // of answers that wait to be drawn
constexpr double gridStep = 38;               // pixels from one row of the grid to the next, as on the page

/// What the dashboard says of its variables until they are resolved: for the first titles, which nothing waits for.
void setSavedValues(Scope &scope, const DashboardModel &model)
{
    for (const VariableModel &variable : model.variables) {
        if (!variable.currentValues.empty() && variable.section == 0 && variable.kind != VariableKind::AdHoc)
            scope.set(variable.name, ScopeValue{.values = variable.currentValues, .texts = variable.currentTexts});
    }
}

const PanelInstance *findClone(const Layout &layout, qint64 id, std::string_view values)
{
    const auto found = std::ranges::find_if(layout.instances, [&](const PanelInstance &instance) {
        std::string own;
        for (const std::string &value : repeatValuesOf(instance))
            own += value + '$';
        return instance.panel->id == id && own == values;
    });
    return found == layout.instances.end() ? nullptr : &*found;
}

} // namespace

ViewRun::ViewRun(const ViewParts &parts, ViewSubject subject, DataSourceList sources, std::shared_ptr<BodyStream> stream,
                 ViewCacheAccess cache)
    : m_parts(parts), m_subject(std::move(subject)), m_dataSources(std::move(sources)), m_stream(std::move(stream)),
      m_sources(std::make_shared<RunSources>(parts.sources, m_subject.caller)), m_builtInValues(builtInsOf(m_subject)),
      m_cache(std::move(cache)), m_begun(parts.clock.now())
{
    setBuiltIns(m_builtIns, m_builtInValues);
    setSavedValues(m_builtIns, model());
    m_watchedBuiltIns.setLookup([this](std::string_view name, std::string_view) {
        m_namesUser |= name.starts_with("__user");
        return std::nullopt;
    });
    VariableContext context;
    context.requested = m_subject.request.variables;
    context.changed = m_subject.request.changedVariables;
    context.hasTimeChanged = m_subject.request.hasTimeChanged;
    context.sources = m_dataSources;
    context.range = m_subject.range;
    context.mayQuery = m_subject.mayQuery;
    context.builtIns = &m_watchedBuiltIns;
    m_variables = std::make_shared<VariableRun>(m_parts, m_sources, m_subject.caller.orgId, m_subject.dashboard->model, std::move(context),
                                                m_subject.movingEnds());
    if (m_subject.request.loadedRange)
        m_variables->setLoadedRange(*m_subject.request.loadedRange);
}

void ViewRun::begin()
{
    const std::weak_ptr<ViewRun> weak = weak_from_this();
    const auto later = [weak, &post = m_parts.post](void (ViewRun::*what)()) {
        return [weak, &post, what] {
            post([weak, what] {
                if (const auto self = weak.lock())
                    (*self.*what)();
            });
        };
    };
    m_stream->onCancelled(later(&ViewRun::cancel));
    m_stream->onDrained(later(&ViewRun::onDrained));
    if (m_subject.request.now)
        m_variables->reuseAnswers();
    m_variables->showFailureReasons(m_subject.showsFailureReasons());
    m_variables->begin([self = shared_from_this()] { self->onVariables(); });
}

/// More variables have values: more of the dashboard can be told, more panels can begin.
void ViewRun::onVariables()
{
    if (m_isOver)
        return;
    m_cache.noteVariables(variables());
    placePanels();
    if (!m_layout.isSettled) // else tabs would come and go
        return;
    writeDashboard();
    writeVariables();
    addJobs();
    askForAnnotations();
    startJobs();
}

void ViewRun::placePanels()
{
    const ViewRequest &request = m_subject.request;
    auto openRows = request.openRows;
    for (const PanelModel &row : model().panels) {
        if (request.everyRow && row.isRow())
            openRows[row.id] = true;
    }
    const auto cloneState = [&](const PanelInstance &row) -> std::optional<bool> {
        if (request.openRowClones.empty() || request.everyRow || request.reveal != 0)
            return std::nullopt;
        const auto found =
            request.openRowClones.find({row.panel->id, m_subject.terms.isForVisitor ? std::vector{titleOf(row)} : repeatValuesOf(row)});
        return found == request.openRowClones.end() ? std::nullopt : std::optional(found->second);
    };
    if (!model().hasSections) {
        for (const PanelModel &row : model().panels) {
            if (request.reveal != 0 && std::ranges::count(row.panels, request.reveal, &PanelModel::id) > 0)
                openRows[row.id] = true;
        }
        m_layout = layOut(model(), [this](const std::string &name) { return variables().repeatValues(name); }, openRows, cloneState);
        return;
    }
    m_layout = layOutSections(model(), variables(),
                              {openRows, request.tabs, PanelInstance::Row{request.reveal, request.revealedClone}, request.everyTab,
                               m_subject.range.to - m_subject.range.from,
                               request.window ? std::optional(request.window->first) : std::nullopt, cloneState});
    if (!request.panels || !variables().isDone())
        return;
    std::vector<PanelInstance::Row> wanted;
    for (const WantedPanel &panel : *request.panels)
        wanted.push_back({panel.id, panel.repeatIndex});
    m_named = findInSections(model(), variables(), wanted);
}

/// The panels that the page asked for; without a list, those in its first window, or all once the repeats are known.
void ViewRun::addJobs()
{
    const auto add = [this](const WantedPanel &wanted) {
        if (m_known.emplace(wanted.id, wanted.repeatIndex.value_or(-1)).second)
            m_jobs.push_back({.wanted = wanted});
    };
    if (m_subject.request.panels) {
        const auto &cloneValues = m_subject.request.cloneValues;
        for (const WantedPanel &wanted : *m_subject.request.panels) {
            if (!cloneValues)
                add(wanted);
            else if (const PanelInstance *clone = findClone(m_layout, wanted.id, *cloneValues); clone && variables().isDone())
                add({wanted.id, clone->repeatIndex, wanted.width, wanted.height, {}});
        }
        return;
    }
    const auto &window = m_subject.request.window;
    if (!window && !variables().isDone())
        return;
    const double cellWidth = (window ? window->first : 1'440.0) / 24;
    for (const PanelInstance &instance : m_layout.instances) {
        const bool isInWindow = !window || instance.grid.y * gridStep < window->second;
        if (isInWindow && !instance.panel->isRow())
            add({instance.panel->id, instance.repeatIndex, static_cast<int>(instance.grid.w * cellWidth), static_cast<int>(instance.grid.h * gridStep), {}});
    }
}

void ViewRun::startJobs()
{
    if (m_isOver)
        return;
    if (m_parts.isDraining && m_parts.isDraining()) {
        m_stream->write(movedLine());
        m_stream->finish();
        cancel();
        return;
    }
    for (std::size_t i = 0; i < m_jobs.size() && m_asking < mostQueriesAtOnce && !m_stream->isFull(); ++i) {
        if (m_jobs[i].state == Job::State::Waiting)
            start(i);
        else if (m_jobs[i].state == Job::State::Asking)
            askMore(i);
    }
    finishIfDone();
}

const PanelInstance *ViewRun::instanceOf(const WantedPanel &wanted) const
{
    for (const auto *instances : {&m_layout.instances, &m_named}) {
        const auto found = std::ranges::find_if(*instances, [&wanted](const PanelInstance &instance) {
            return instance.panel->id == wanted.id && instance.repeatIndex == wanted.repeatIndex;
        });
        if (found != instances->end())
            return &*found;
    }
    return nullptr;
}

/// Whether every variable that the panel, its repeat or its row's repeat names is done.
bool ViewRun::isReady(const PanelInstance &instance) const
{
    if (variables().isDone())
        return true;
    const auto found = m_subject.dashboard->names.find(instance.panel);
    std::vector<std::string> names = found == m_subject.dashboard->names.end() ? std::vector<std::string>() : found->second;
    if (std::find(names.begin(), names.end(), "__all_variables") != names.end())
        return false;
    names.push_back(instance.panel->repeat);
    for (const PanelModel &panel : model().panels) {
        if (instance.row && panel.id == instance.row->id)
            names.push_back(panel.repeat);
    }
    for (const VariableModel &variable : model().variables) {
        if (variable.kind == VariableKind::GroupBy) // no text names it
            names.push_back(variable.name);
    }
    return variables().isDone(names, instance.panel->section);
}

/// Starts the panel if its variables have values. One that is not in the layout in the end needs no line.
void ViewRun::start(std::size_t index)
{
    Job &job = m_jobs[index];
    const PanelInstance *instance = instanceOf(job.wanted);
    if (!instance && variables().isDone())
        job.state = Job::State::Drawn;
    if (!instance || !isReady(*instance) || (index < mostPanels && writeCached(job)))
        return;
    job.state = Job::State::Asking;
    job.instance = *instance;
    job.scope = std::make_unique<Scope>(scopeOfInstance(*instance, variables()));
    job.plan.time.range = m_subject.range;
    if (index >= mostPanels) {
        job.plan.errors.emplace_back(
            std::string(),
            Error{ErrorCode::TooLarge,
                  userText("panels.tooManyVisible",
                           u"Only %1 panels can be shown at once: collapse some rows or select fewer variable values."_s, mostPanels),
                  u"panels.tooManyPanels"_s,
                  {}});
    } else if (m_subject.terms.asksSources && !showsNoData(instance->panel->type) && !instance->panel->isRow()) {
        job.plan = planOf(job, *job.scope);
    }
    if (!instance->notice.isEmpty())
        job.plan.notices.push_back(instance->notice);
    if (m_subject.request.exportTo != QueryDestination::Explore || !m_subject.mayQuery) // which needs no data
        findSources(job);
    job.missing = job.questions.size();
    if (job.questions.empty())
        draw(index);
    else
        askMore(index);
}

PanelPlan ViewRun::planOf(const Job &job, const Scope &scope)
{
    const bool isRelative = m_subject.rawFrom.starts_with("now");
    return planPanel({.dashboard = model(),
                      .panel = *job.instance.panel,
                      .scope = scope,
                      .sources = m_dataSources,
                      .range = m_subject.range,
                      .isRelative = isRelative,
                      .isMoving = m_subject.isMoving(),
                      .calendar = {m_subject.zone, weekStartOf(model(), m_subject.request), model().time.fiscalStart},
                      .now = m_subject.request.now.value_or(m_begun),
                      .width = job.wanted.width,
                      .reuses = m_subject.request.reuse,
                      .isBrowserZone = usesBrowserZone(model(), m_subject.request),
                      .compareWith = m_subject.terms.isForVisitor ? std::string() : m_subject.request.compareWith,
                      .showsExemplars = !m_subject.isPublished(),
                      .moving = m_subject.movingEnds()});
}

PanelView ViewRun::exportQueriesOf(Job &job, QueryDestination destination)
{
    const ViewContext context{.range = job.plan.time.range,
                              .zone = m_subject.zone,
                              .now = m_subject.request.now.value_or(m_begun),
                              .scope = job.scope.get(),
                              .timeInfo = {}};
    const QueryExport input{model(), *job.instance.panel, context, [&](const Scope &scope) { return planOf(job, scope); }};
    if (destination == QueryDestination::Explore)
        return exportForExplore(input);
    return proposeRule(input, shownData(job.plan, std::move(job.answers), *job.scope, m_subject.zone));
}

void ViewRun::findSources(Job &job)
{
    for (const PlannedQuery &planned : job.plan.queries) {
        const auto source = m_sources->find(planned.source.uid);
        if (source)
            job.questions.emplace_back(&planned, *source);
        else
            job.plan.errors.emplace_back(planned.query.refId, source.error());
    }
}

void ViewRun::askMore(std::size_t index)
{
    Job &job = m_jobs[index];
    while (job.asked < job.questions.size() && m_asking < mostQueriesAtOnce) {
        const auto &[planned, source] = job.questions[job.asked++];
        askFor(index, *planned, source);
    }
}

void ViewRun::askFor(std::size_t index, const PlannedQuery &planned, const AskableSource &source)
{
    ++m_asking;
    DataQuery query = planned.query;
    if (planned.ignoresPoints) // panels of different widths then share the query
        query.maxDataPoints = query.range.length() / std::max(query.interval, Millis(1)) + 1;
    query.memory = MemoryCharge(m_jobs[index].budget);
    m_jobs[index].tickets.push_back(
        fly(std::move(query), planned.keepFor, source,
            [index, refId = planned.query.refId](ViewRun &run, const QueryResult &answer) { run.onAnswer(index, refId, answer); }));
}

QueryFlights::Ticket ViewRun::fly(DataQuery query, Millis keepFor, const AskableSource &source, std::function<void(ViewRun &, const QueryResult &)> then)
{
    if (query.panelId == 0)
        query.refId = std::string("A"); // so that equal queries are one
    query.hidden = false;
    const auto start = [&](const QueryFlights::Unwanted &unwanted) {
        query.isUnwanted = unwanted;
        return whenFinished(source.backend->query(*source.settings, {query}), [](const QFuture<QueryResults> &done) {
            QueryResults results = done.result();
            return results.empty() ? QueryResult{} : std::move(results.begin()->second);
        });
    };
    const std::string key = flightKey(m_subject.caller.orgId, *source.settings, query);
    return m_parts.queries.join(key, keepFor, start, [self = shared_from_this(), then = std::move(then)](const QueryFlights::Shared &answer) {
        self->m_parts.post([self, then, answer] {
            if (!self->m_isOver)
                then(*self, *answer);
        });
    });
}

/// Once every variable has its value, since an annotation may name any of them.
void ViewRun::askForAnnotations()
{
    if (m_missingAnnotations || !variables().isDone())
        return;
    m_missingAnnotations = 0;
    const ViewTerms &terms = m_subject.terms;
    if (!terms.showsAnnotations)
        return;
    if (auto stored = terms.asksSources ? m_parts.sources.storedAnnotations(m_subject, variables().scope()) : terms.annotations)
        m_annotations = *std::move(stored);
    else
        m_annotationNotices.push_back(annotationsFailedNotice());
    m_storedAnnotationCount = std::ssize(m_annotations);
    const auto enabled = terms.asksSources ? enabledAnnotationsOf(m_subject) : std::vector<const AnnotationModel *>();
    for (const PlannedAnnotation &asked :
         planAnnotations(enabled, variables().scope(), m_dataSources, m_subject.range, m_subject.movingEnds())) {
        const auto source = asked.problem ? tl::unexpected(*asked.problem) : m_sources->find(asked.planned.source.uid);
        if (!source) {
            noteFailure(*asked.annotation, source.error());
            continue;
        }
        ++*m_missingAnnotations;
        m_annotationTickets.push_back(fly(asked.planned.query, asked.planned.keepFor, *source, [annotation = asked.annotation](ViewRun &run, const QueryResult &answer) {
            run.onAnnotation(*annotation, answer);
        }));
    }
    if (*m_missingAnnotations == 0 && !(m_annotations.empty() && m_annotationNotices.empty()))
        m_stream->write(annotationsLine(m_annotations, m_annotationNotices));
}

/// Visitors get no error of a data source.
void ViewRun::noteFailure(const AnnotationModel &annotation, const Error &error)
{
    const bool hidesDetail = m_subject.terms.isForVisitor || error.code == ErrorCode::Internal;
    const UserText detail = withFailureReason(error, m_subject.showsFailureReasons()).detail;
    const UserText text =
        userText("panels.annotationQueryFailed", u"The annotations \"%1\" could not be loaded: %2"_s, annotation.name, detail);
    m_annotationNotices.push_back(hidesDetail ? annotationsFailedNotice() : Notice{"warning", text});
}

void ViewRun::onAnnotation(const AnnotationModel &annotation, const QueryResult &answer)
{
    if (answer.error)
        noteFailure(annotation, *answer.error);
    constexpr std::ptrdiff_t mostEvents = 1'000;
    std::vector<AnnotationItem> items = annotationsIn(answer.frames, annotation, model());
    if (std::ssize(items) > mostEvents)
        m_annotationNotices.push_back(
            {"warning",
             userText("panels.annotationsLimited", u"Only %1 events of the annotations \"%2\" are shown. Choose a shorter time range."_s,
                      mostEvents, annotation.name)});
    std::move(items.end() - std::min(std::ssize(items), mostEvents), items.end(), std::back_inserter(m_annotations));
    if (--*m_missingAnnotations == 0)
        m_stream->write(annotationsLine(m_annotations, m_annotationNotices));
    finishIfDone();
}

void ViewRun::onAnswer(std::size_t index, const std::string &refId, const QueryResult &answer)
{
    Job &job = m_jobs[index];
    --m_asking;
    if (m_bytes + sizeOf(answer) > mostBytes) {
        job.answers[refId].error =
            Error{ErrorCode::TooLarge,
                  userText("panels.responsesTooLarge",
                           u"The query results for this dashboard are larger than 256 MiB: choose a shorter time range."_s),
                  u"panels.tooLarge"_s,
                  {}};
    } else {
        job.answers[refId] = answer;
        job.bytes += sizeOf(answer);
        m_bytes += sizeOf(answer);
    }
    if (--job.missing == 0)
        draw(index);
    startJobs();
}

void ViewRun::draw(std::size_t index)
{
    Job &job = m_jobs[index];
    m_bytes -= job.bytes;
    if (!job.answers.empty() && writeCached(job)) // another view that waited for the same results was first
        return;
    const MemoryCharge drawing(job.budget);
    chargeDrawing(drawing, job.plan, job.answers);
    const bool hasFailed =
        !job.plan.errors.empty() || std::ranges::any_of(job.answers, [](const auto &answer) { return isFailure(answer.second); });
    m_links.addTo(job.answers, *job.instance.panel, job.plan, *m_sources);
    if (m_subject.terms.onAnswers)
        m_subject.terms.onAnswers(job.instance, *job.scope, job.plan, job.answers);
    for (auto &[refId, answer] : job.answers) { // this view's own copies
        if (answer.error)
            answer.error = withFailureReason(*answer.error, m_subject.showsFailureReasons());
    }
    const bool inspects = m_subject.request.inspect;
    PanelRequest request{
        job.instance,    job.wanted.width, job.wanted.height, inspects, (inspects || m_subject.request.stages) && m_subject.mayQuery,
        job.wanted.frame};
    RowLines rows(drawing);
    request.data = m_subject.request.data;
    request.footerFilters = job.wanted.footerFilters;
    request.exploreTargets = m_links.exploreTargets();
    const bool wantsResponse = request.data && request.data->stage == DataChoice::Stage::Response;
    if (job.wanted.allRows || (request.data && !wantsResponse))
        request.allRows = &rows;
    if (wantsResponse && m_subject.mayQuery)
        writeLarge(responseLineOf(job.answers, drawing), drawing);
    if (m_subject.request.stages && m_subject.mayQuery)
        m_stream->write(stagesLine(request, job.plan, job.answers, *job.scope, m_builtInValues, m_begun));
    const auto destination = m_subject.mayQuery && m_subject.terms.asksSources ? m_subject.request.exportTo : std::nullopt;
    PanelView view = destination ? exportQueriesOf(job, *destination)
                                 : viewOf(request, job.plan, std::move(job.answers), *job.scope, m_builtInValues, m_begun);
    if (m_subject.stored.canEdit && !m_subject.terms.isForVisitor && !request.data && !destination)
        noteUnsupportedOptions(*job.instance.panel, view.notices);
    const Millis pixel = std::min<Millis>(job.plan.time.range.length() / job.wanted.width, job.plan.interval);
    const Millis resolution = m_subject.isMoving() && pixel > Millis(0) ? pixel : Millis(1);
    std::string rowLines = rows.release();
    const EncodedPanel panel = encodePanel(job.wanted, view, job.plan.time.range, resolution, rowLines);
    if (!rowLines.empty() && panel.etag != job.wanted.etag && view.state != view::PanelState::Error)
        writeLarge(std::move(rowLines), drawing);
    if (const auto until = sharedUntil(job.tickets); until && !hasFailed && view.state != view::PanelState::Error)
        m_cache.putPanel(job.wanted, panel, job.plan, *until);
    write(job, panel);
}

std::optional<TimePoint> ViewRun::sharedUntil(const std::vector<QueryFlights::Ticket> &tickets) const
{
    const TimePoint until = std::min(m_variables->expiresAt(), QueryFlights::expiryOf(tickets));
    return m_namesUser || m_sources->forwardsIdentity() || until <= m_begun ? std::nullopt : std::optional(until);
}

void ViewRun::shareHead()
{
    const auto until = sharedUntil(m_annotationTickets);
    if (!until || !m_annotationNotices.empty() || m_jobs.size() > mostPanels)
        return;
    const auto [before, after] = splitAtRange(m_dashboardLine, m_subject.range);
    CachedHead shared;
    shared.beforeRange = before;
    shared.afterRange = std::make_shared<const SharedText>(std::string(after) + m_variableLines);
    for (const auto &[name, value] : variables().scope().variables())
        shared.variables.set(name, value);
    if (!m_subject.request.panels)
        std::ranges::transform(m_jobs, std::back_inserter(shared.panels), &Job::wanted);
    shared.annotations.assign(m_annotations.begin() + m_storedAnnotationCount, m_annotations.end());
    shared.hasAnnotationQueries = !m_annotationTickets.empty();
    m_cache.putHead(std::move(shared), *until);
}

bool ViewRun::writeCached(Job &job)
{
    const auto panel = m_cache.findPanel(job.wanted);
    if (panel)
        write(job, *panel);
    return panel != nullptr;
}

void ViewRun::write(Job &job, const EncodedPanel &panel)
{
    m_stream->write(panel.etag == job.wanted.etag ? samePanelLine(job.wanted) : panel.line->text());
    job.state = Job::State::Drawn;
    job.tickets.clear();
    job.questions.clear();
    job.plan = {};
    job.answers.clear();
    job.budget = {};
}

/// Keeps @p memory charged until the connection has sent @p lines.
void ViewRun::writeLarge(std::string lines, const MemoryCharge &memory)
{
    m_stream->write(std::move(lines));
    m_unsent.push_back(memory);
}

void ViewRun::onDrained()
{
    m_unsent.clear();
    startJobs();
}

void ViewRun::finishIfDone()
{
    const bool allDrawn = std::all_of(m_jobs.begin(), m_jobs.end(), [](const Job &job) { return job.state == Job::State::Drawn; });
    const bool allMarked = m_missingAnnotations && *m_missingAnnotations == 0;
    if (m_isOver || !allDrawn || !allMarked || !m_unsent.empty() || !variables().isDone())
        return;
    shareHead();
    m_stream->write(endLine(m_parts.clock.now() - m_begun));
    m_stream->finish();
    cancel();
}

void ViewRun::cancel()
{
    m_isOver = true;
    m_jobs.clear();
    m_annotationTickets.clear();
    m_variables->cancel();
}

} // namespace mdash
