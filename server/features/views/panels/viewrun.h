#pragma once

#include "features/views/panels/modelcache.h"
#include "features/views/panels/paneldrawing.h"
#include "features/views/panels/runlinks.h"
#include "features/views/panels/variablerun.h"
#include "features/views/panels/viewcache.h"
#include "features/views/panels/viewparts.h"
#include "features/views/panels/viewsubject.h"
#include "platform/work/bodystream.h"

#include <memory>
#include <set>

namespace mdash {

/// One answer of the view endpoint: resolves variables, plans and asks, and writes each line as soon as it is known.
/// Lives on one worker's thread, which it never blocks, and holds itself alive by what it waits for. When the client goes
/// away it drops everything, and what nobody else waits for is cancelled. Its panels are drawn on other threads.
class ViewRun final : public std::enable_shared_from_this<ViewRun>
{
public:
    ViewRun(const ViewParts &parts, ViewSubject subject, DataSourceList sources, std::shared_ptr<BodyStream> stream, ViewCacheAccess cache);
    /// Writes the first lines and begins to ask. Call once, under the label of the view.
    void begin();

private:
    /// A panel that waits for its variables, for its answers, or is drawn.
    struct Job
    {
        enum class State { Waiting, Asking, Drawing, Drawn };
        WantedPanel wanted;
        State state = State::Waiting;
        PanelInstance instance;
        PanelPlan plan;
        std::vector<std::pair<const PlannedQuery *, AskableSource>> questions; // of the plan
        std::size_t asked = 0;                                                 // of the questions
        std::unique_ptr<Scope> scope; // the repeat's values over the variables
        QueryResults answers;
        std::size_t missing = 0; // answers
        std::size_t bytes = 0;   // of those that are there
        std::vector<QueryFlights::Ticket> tickets;
        MemoryBudget budget{MemoryBudget::Owner::Request}; // of this panel, so that it fails alone
        WorkLabelPtr label{};
        MemoryCharge planMemory{};
    };

    void onVariables();
    void placePanels();
    void writeVariables();
    void writeDashboard();
    [[nodiscard]] DashboardHead head();
    [[nodiscard]] std::vector<view::Link> links();
    [[nodiscard]] std::string titleOf(const PanelInstance &instance) const;
    void addJobs();
    [[nodiscard]] bool mayAskMore() const;
    void startJobs();
    void start(std::size_t index);
    [[nodiscard]] bool isReady(const PanelInstance &instance) const;
    [[nodiscard]] const PanelInstance *instanceOf(const WantedPanel &wanted) const;
    void plan(Job &job, bool isOverLimit);
    /// Finds the sources of the job's queries; one that cannot be asked becomes an error of the plan.
    void findSources(Job &job);
    /// Asks what the job has not asked yet, as far as queries may be under way.
    void askMore(std::size_t index);
    void askFor(std::size_t index, const PlannedQuery &planned, const AskableSource &source);
    /// Joins the flight of @p query; @p then gets the answer on this thread, unless the run is over.
    [[nodiscard]] QueryFlights::Ticket fly(DataQuery query, Millis keepFor, const AskableSource &source, std::function<void(ViewRun &, const QueryResult &)> then);
    void askForAnnotations();
    void onAnnotation(const AnnotationModel &annotation, const QueryResult &answer);
    void noteFailure(const AnnotationModel &annotation, const Error &error);
    void onAnswer(std::size_t index, const std::string &refId, const QueryResult &answer);
    void draw(std::size_t index);
    /// On a thread for computations.
    [[nodiscard]] DrawnPanel drawAndShare(PanelDrawing &drawing, const ViewCacheAccess &cache, std::optional<TimePoint> until) const;
    void onDrawn(std::size_t index, Result<DrawnPanel> drawn, const MemoryCharge &memory);
    void writeFailure(Job &job, const Error &error);
    /// Ends the whole view with @p error. Any thread.
    void fail(const Error &error);
    /// Runs @p step on the worker's thread later, as the view's own work. Any thread.
    void post(std::function<void(ViewRun &)> step);
    bool writeCached(Job &job);
    void write(Job &job, const EncodedPanel &panel);
    /// Until when others may reuse what is computed from the variables and the results of @p tickets. Empty if they may not.
    [[nodiscard]] std::optional<TimePoint> sharedUntil(const std::vector<QueryFlights::Ticket> &tickets) const;
    void onDrained();
    void shareHead();
    void finishIfDone();
    void cancel();
    [[nodiscard]] const DashboardModel &model() const { return *m_subject.dashboard->model; }
    [[nodiscard]] const VariableResolver &variables() const { return m_variables->resolver(); }

    const ViewParts &m_parts;
    ViewSubject m_subject;
    const DataSourceList m_dataSources;
    const std::shared_ptr<BodyStream> m_stream;
    const std::shared_ptr<RunSources> m_sources;
    RunLinks m_links{m_parts.sources, m_subject, m_dataSources};
    BuiltInValues m_builtInValues;
    Scope m_builtIns;
    Scope m_watchedBuiltIns{&m_builtIns}; // sets m_namesUser
    std::atomic<bool> m_namesUser = false; // `$__user` has been read
    ViewCacheAccess m_cache;
    std::string m_variableLines; // that were written
    std::shared_ptr<VariableRun> m_variables;
    std::set<std::size_t> m_writtenVariables;
    Layout m_layout;
    std::vector<PanelInstance> m_named; // that the request names, also in closed sections; once all variables are known
    std::string m_dashboardLine; // the newest that was written
    std::vector<Job> m_jobs;
    std::set<std::pair<qint64, int>> m_known; // panel instances that have a job; index -1: no clone
    std::vector<QueryFlights::Ticket> m_annotationTickets;
    std::optional<std::size_t> m_missingAnnotations; // answers; absent before they are asked for
    std::vector<AnnotationItem> m_annotations;
    std::ptrdiff_t m_storedAnnotationCount = 0; // they come first
    std::vector<Notice> m_annotationNotices;
    std::size_t m_storedNoticeCount = 0; // they come first too, and each request finds its own
    std::vector<MemoryCharge> m_unsent;
    std::size_t m_asking = 0; // queries and drawings of panels under way
    std::size_t m_textBytes = 0; // of the queries under way
    std::size_t m_bytes = 0;  // of answers that wait to be drawn
    const TimePoint m_begun;
    const ViewInputs m_inputs{m_subject, m_dataSources, m_builtInValues, m_begun};
    const std::shared_ptr<std::atomic<bool>> m_isOver = std::make_shared<std::atomic<bool>>(false);
    Work m_work;
};

} // namespace mdash
