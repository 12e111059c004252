#include "features/views/panels/viewrun.h"

#include "base/computation.h"
#include "base/utf8.h"
#include "features/datasources/queries/responselimits.h"
#include "model/failurereason.h"
#include "panels/fields/viewmacros.h"
#include "panels/sectionlayout.h"
#include "panels/variables/interpolate.h"
#include "panels/variables/variableoptions.h"
#include "panels/views/view.h"
#include "platform/work/continuation.h"
#include "platform/work/knowncrashes.h"
#include "platform/work/measured.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostQueriesAtOnce = 16;       // of one request, under way
constexpr std::size_t mostBytes = 256u << 20; // of answers that wait to be drawn
constexpr std::size_t largeLine = 1u << 20;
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
        if (name.starts_with("__user"))
            m_namesUser = true;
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
                                                m_subject.movingEnds(), m_subject.zone);
    m_variables->keepOptions(m_subject.rawFrom + '|' + m_subject.rawTo + '|' + m_subject.zone.id().toStdString() + '|',
                             m_subject.request.variablesAge);
    if (m_subject.request.loadedRange)
        m_variables->setLoadedRange(*m_subject.request.loadedRange);
}

void ViewRun::begin()
{
    const std::weak_ptr<ViewRun> weak = weak_from_this();
    const auto onFailure = [weak](const Error &error) {
        if (const auto self = weak.lock())
            self->fail(error);
    };
    m_work = Work::current().withFailurePath(onFailure, m_isOver);
    const auto later = [weak](void (ViewRun::*what)()) {
        return [weak, what] {
            if (const auto self = weak.lock())
                self->post(what);
        };
    };
    m_stream->onCancelled(later(&ViewRun::cancel));
    m_stream->onDrained(later(&ViewRun::onDrained));
    if (m_subject.request.now)
        m_variables->reuseAnswers();
    m_variables->showFailureReasons(m_subject.showsFailureReasons());
    m_work.run([this] {
        workFailPoint(FailPoint::WorkDashboard);
        m_variables->begin([self = shared_from_this()] { self->onVariables(); });
    });
}

void ViewRun::post(std::function<void(ViewRun &)> step)
{
    m_work.run([&] { m_parts.post([self = shared_from_this(), step = std::move(step)] { step(*self); }); });
}

void ViewRun::fail(const Error &error)
{
    if (m_isOver->exchange(true))
        return;
    m_stream->write(errorLine(error));
    m_stream->finish();
    post(&ViewRun::cancel);
}

/// More variables have values: more of the dashboard can be told, more panels can begin.
void ViewRun::onVariables()
{
    if (*m_isOver)
        return;
    m_cache.noteVariables(variables());
    placePanels();
    if (!m_layout.isSettled) // else tabs would come and go
        return;
    for (std::size_t i = 0; i < model().variables.size() && !m_subject.terms.isForVisitor; ++i) {
        if (variables().variables()[i].isCut)
            m_layout.notices.push_back(cutVariableNotice(model().variables[i].name));
    }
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

/// Long query texts wait while the node's memory is in demand, so that many viewers are slower instead of being refused.
bool ViewRun::mayAskMore() const
{
    constexpr std::size_t littleText = 256u << 10, littleMemory = 128u << 20;
    return m_asking < mostQueriesAtOnce && (m_textBytes < littleText || MemoryBudget::usedByNode() < littleMemory);
}

void ViewRun::startJobs()
{
    if (*m_isOver)
        return;
    if (m_parts.isDraining && m_parts.isDraining()) {
        m_stream->write(movedLine());
        m_stream->finish();
        cancel();
        return;
    }
    for (std::size_t i = 0; i < m_jobs.size() && mayAskMore() && !m_stream->isFull(); ++i) {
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
    WorkLabel label = m_work.label();
    label.part = std::to_string(job.wanted.id);
    job.label = makeLabel(std::move(label));
    const auto planned = containedUnlessRefused(job.label, [&] {
        plan(job, index >= mostPanels);
        return Result<void>();
    });
    if (!planned)
        writeFailure(job, planned.error());
    else if (job.questions.empty())
        draw(index);
    else
        askMore(index);
}

void ViewRun::plan(Job &job, bool isOverLimit)
{
    const PanelModel &panel = *job.instance.panel;
    job.plan.time.range = m_subject.range;
    if (isOverLimit) {
        job.plan.errors.emplace_back(
            std::string(),
            Error{ErrorCode::TooLarge,
                  userText("panels.tooManyVisible",
                           u"Only %1 panels can be shown at once: collapse some rows or select fewer variable values."_s, mostPanels),
                  u"panels.tooManyPanels"_s,
                  {}});
    } else if (m_subject.terms.asksSources && !showsNoData(panel.type) && !panel.isRow()) {
        job.planMemory = MemoryCharge(job.budget);
        measureInto(job.planMemory, [&] { job.plan = planOf(m_inputs, panel, job.wanted.width, *job.scope); });
    }
    if (!job.instance.notice.isEmpty())
        job.plan.notices.push_back(job.instance.notice);
    if (const auto named = m_subject.dashboard->names.find(&panel); named != m_subject.dashboard->names.end()) {
        for (const std::string &name : named->second) {
            const auto index = variables().meantBy(name, panel.section);
            const ResolvedVariable *resolved = index ? &variables().variables()[*index] : nullptr;
            if (resolved && resolved->isCut && resolved->choice.all && model().variables[*index].allValue.empty())
                job.plan.notices.push_back(cutVariableNotice(name));
        }
    }
    if (m_subject.request.exportTo != QueryDestination::Explore || !m_subject.mayQuery) // which needs no data
        findSources(job);
    job.missing = job.questions.size();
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
    while (job.asked < job.questions.size() && mayAskMore()) {
        const auto &question = job.questions[job.asked++];
        m_work.withLabel(job.label).run([&] { askFor(index, *question.first, question.second); });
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
    constexpr std::size_t copiesOfText = 8; // in the backend, the request and the connection
    const std::size_t textBytes = query.model.size();
    const MemoryCharge ofText = query.memory.sibling();
    if (const auto charged = ofText.add(copiesOfText * textBytes); !charged) {
        post([then, error = charged.error()](ViewRun &run) {
            if (!*run.m_isOver)
                then(run, {.frames = {}, .error = error});
        });
        return {};
    }
    m_textBytes += textBytes;
    const auto start = [&](const QueryFlights::Unwanted &unwanted) {
        query.isUnwanted = unwanted;
        return whenFinished(source.backend->query(*source.settings, {query}), [](const QFuture<QueryResults> &done) {
            QueryResults results = done.result();
            return results.empty() ? QueryResult{} : std::move(results.begin()->second);
        });
    };
    const std::string key = flightKey(m_subject.caller.orgId, *source.settings, query);
    return m_parts.queries.join(key, keepFor, start,
                                [self = shared_from_this(), then = std::move(then), ofText, textBytes](const QueryFlights::Shared &answer) {
                                    self->post([then, answer, textBytes](ViewRun &run) {
                                        run.m_textBytes -= textBytes;
                                        if (!*run.m_isOver)
                                            then(run, *answer);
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
    auto stored =
        terms.asksSources ? m_parts.sources.storedAnnotations(m_subject, variables().scope(), m_annotationNotices) : terms.annotations;
    m_storedNoticeCount = m_annotationNotices.size();
    const auto wasRecordedInPart = [](const AnnotationModel &query) { return query.model["snapshotIncomplete"].boolean(); };
    if (!stored || (!terms.asksSources && std::ranges::any_of(model().annotations, wasRecordedInPart)))
        m_annotationNotices.push_back(annotationsFailedNotice());
    if (stored)
        m_annotations = *std::move(stored);
    m_storedAnnotationCount = std::ssize(m_annotations);
    const auto enabled = terms.asksSources ? enabledAnnotationsOf(m_subject) : std::vector<const AnnotationModel *>();
    std::vector<PlannedAnnotation> planned;
    measureInto(m_variables->memory(), [&] {
        planned = planAnnotations(enabled, {model(), variables().scope(), m_dataSources}, m_subject.range, m_subject.movingEnds(),
                                  m_subject.zone);
    });
    const MemoryBudget ofQueries(MemoryBudget::Owner::Request);
    for (PlannedAnnotation &asked : planned) {
        asked.planned.query.memory = MemoryCharge(ofQueries);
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
        m_annotationNotices.push_back(annotationsLimitedNotice(annotation, mostEvents));
    else if (std::ranges::any_of(answer.frames, mayBeIncomplete))
        m_annotationNotices.push_back(
            {"warning",
             userText("panels.annotationsIncomplete",
                      u"The annotations \"%1\" may lack events: their query did not get a complete result."_s, annotation.name)});
    std::move(items.end() - std::min(std::ssize(items), mostEvents), items.end(), std::back_inserter(m_annotations));
    if (--*m_missingAnnotations == 0)
        m_stream->write(annotationsLine(m_annotations, m_annotationNotices));
    startJobs(); // some may have waited for this query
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
    const Work ofPanel = m_work.withLabel(job.label);
    if (const auto linked = ofPanel.attempt([&] { m_links.addTo(job.answers, *job.instance.panel, job.plan, *m_sources); }); !linked)
        return writeFailure(job, linked.error());
    job.state = Job::State::Drawing;
    ++m_asking;
    const MemoryCharge memory(job.budget);
    const auto drawing =
        std::make_shared<PanelDrawing>(PanelDrawing{job.wanted, job.instance, job.scope->copyUpTo(m_watchedBuiltIns), std::move(job.plan),
                                                    std::move(job.answers), m_links.exploreTargets(), memory});
    const auto step = [self = shared_from_this(), index, label = job.label, drawing, cache = m_cache, until = sharedUntil(job.tickets)] {
        if (*self->m_isOver)
            return;
        auto drawn = containedUnlessRefused(label, [&] { return Result<DrawnPanel>(self->drawAndShare(*drawing, cache, until)); });
        const std::size_t kept = drawn ? drawn->precedingLines.size() + drawn->panel.line->text().size() : 0;
        drawing->memory.release(drawing->memory.bytes() - std::min(kept, drawing->memory.bytes()));
        self->post([index, drawn = std::move(drawn), memory = drawing->memory](ViewRun &run) mutable {
            run.onDrawn(index, std::move(drawn), memory);
        });
    };
    ofPanel.run([&] { m_parts.compute(step, memory); });
}

DrawnPanel ViewRun::drawAndShare(PanelDrawing &drawing, const ViewCacheAccess &cache, std::optional<TimePoint> until) const
{
    if (const auto cached = cache.findPanel(drawing.wanted)) // since it was queued
        return {.panel = *cached};
    DrawnPanel drawn = drawPanel(m_inputs, drawing);
    if (Computation *computation = Computation::current())
        computation->check();
    if (until && !drawn.hasFailed && !m_namesUser)
        cache.putPanel(drawing.wanted, drawn.panel, drawing.plan, *until);
    return drawn;
}

void ViewRun::onDrawn(std::size_t index, Result<DrawnPanel> drawn, const MemoryCharge &memory)
{
    if (*m_isOver)
        return;
    --m_asking;
    if (drawn) {
        if (!drawn->precedingLines.empty() || drawn->panel.line->text().size() > largeLine)
            m_unsent.push_back(memory); // until the connection has sent them
        if (!drawn->precedingLines.empty())
            m_stream->write(std::move(drawn->precedingLines));
        write(m_jobs[index], drawn->panel);
    } else {
        writeFailure(m_jobs[index], drawn.error());
    }
    startJobs();
}

void ViewRun::writeFailure(Job &job, const Error &error)
{
    if (m_subject.terms.needsEachPanel)
        return fail(error);
    write(job, failedPanel(job.wanted, *job.instance.panel, titleOf(job.instance), error));
}

std::optional<TimePoint> ViewRun::sharedUntil(const std::vector<QueryFlights::Ticket> &tickets) const
{
    const TimePoint until = std::min(m_variables->expiresAt(), QueryFlights::expiryOf(tickets));
    return m_namesUser || m_sources->forwardsIdentity() || until <= m_begun ? std::nullopt : std::optional(until);
}

void ViewRun::shareHead()
{
    const auto until = sharedUntil(m_annotationTickets);
    if (!until || m_annotationNotices.size() > m_storedNoticeCount || m_jobs.size() > mostPanels)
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
    job.planMemory = {};
    job.budget = {};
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
    if (*m_isOver || !allDrawn || !allMarked || !m_unsent.empty() || !variables().isDone())
        return;
    shareHead();
    m_stream->write(endLine(m_parts.clock.now() - m_begun));
    m_stream->finish();
    cancel();
}

void ViewRun::cancel()
{
    *m_isOver = true;
    m_jobs.clear();
    m_annotationTickets.clear();
    m_variables->cancel();
}

} // namespace mdash
