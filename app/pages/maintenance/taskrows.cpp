#include "pages/maintenance/taskrows.h"

#include "languages/servertexts.h"
#include "models/texts.h"

#include <QCoreApplication>
#include <QLocale>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

namespace {

struct TaskRows
{
    Q_DECLARE_TR_FUNCTIONS(TaskRows)
};

Cell taskStateCell(const QString &state)
{
    if (state == ClusterTask::running)
        return {TaskRows::tr("Running"), {}, State::Info};
    if (state == ClusterTask::done)
        return {TaskRows::tr("Done"), {}, State::Ok};
    if (state == ClusterTask::failed)
        return {TaskRows::tr("Failed"), {}, State::Down};
    if (state == ClusterTask::cancelled || state == "stopped"_L1)
        return {TaskRows::tr("Cancelled"), {}, State::Skipped};
    return state.isEmpty() ? Cell{TaskRows::tr("Not started"), {}, State::Planned} : Cell{state, {}, State::Unknown};
}

QString restartPhaseText(const RestartStep &step)
{
    switch (step.phase) {
    case RestartPhase::Waiting: break;
    case RestartPhase::Checking: return TaskRows::tr("Checking the configuration");
    case RestartPhase::Draining:
    case RestartPhase::Drained: return TaskRows::tr("Draining");
    case RestartPhase::Restarting: return TaskRows::tr("Restarting");
    case RestartPhase::Settling: return TaskRows::tr("Waiting for the load balancer");
    case RestartPhase::Done: return TaskRows::tr("Runs version %1").arg(step.version);
    }
    return {};
}

QString restartStepText(const RestartStep &step)
{
    QStringList parts{restartPhaseText(step)};
    if (step.phase == RestartPhase::Done)
        parts.append(step.publicUrl.isEmpty() ? TaskRows::tr("Not checked from outside")
                                              : TaskRows::tr("Responded through %1").arg(step.publicUrl));
    if (!step.changedSettings.isEmpty())
        parts.append(TaskRows::tr("Changes: %1").arg(step.changedSettings.join(u", "_s)));
    parts.removeAll(QString());
    return (parts + step.findings).join(u" · "_s);
}

QString taskResultText(const ClusterTask &task)
{
    const TaskDetail &detail = task.detail;
    QStringList parts;
    if (!detail.steps.empty())
        parts.append(TaskRows::tr("%1 of %2 nodes restarted")
                         .arg(std::ranges::count(detail.steps, RestartPhase::Done, &RestartStep::phase))
                         .arg(detail.steps.size()));
    QStringList findings;
    for (const RestartStep &step : detail.steps)
        findings += step.findings;
    findings.removeDuplicates();
    if (detail.bytes > 0)
        parts.append(QLocale().formattedDataSize(detail.bytes));
    if (!detail.message.isEmpty())
        parts.append(serverText(detail.message));
    return (parts + findings).join(u" · "_s);
}

Cell jobTimeCell(qint64 time)
{
    return {time > 0 ? timeText(time) : QString(), time};
}

} // namespace

std::vector<Column> taskColumns()
{
    return {{u"job"_s, TaskRows::tr("Job")},     {u"started"_s, TaskRows::tr("Started")},
            {u"user"_s, TaskRows::tr("User")},   {u"duration"_s, TaskRows::tr("Duration"), true, true},
            {u"state"_s, TaskRows::tr("State")}, {u"result"_s, TaskRows::tr("Result")}};
}

std::vector<Row> taskRows(const std::vector<ClusterTask> &tasks)
{
    const QMap<QString, QString> titles{{ClusterTask::restart, TaskRows::tr("Rolling restart")},
                                        {ClusterTask::backup, TaskRows::tr("Backup")}};
    std::vector<Row> rows;
    for (const ClusterTask &task : tasks) {
        const QString result = taskResultText(task);
        const qint64 duration = task.updatedAt - task.startedAt;
        Row row{QString::number(task.id),
                {{titles.value(task.kind, task.kind)},
                 jobTimeCell(task.startedAt),
                 {task.startedBy},
                 {task.revision > 0 ? durationText(duration) : QString(), duration},
                 task.detail.isUnconfirmedDownload() ? Cell{TaskRows::tr("Sent, not confirmed"), {}, State::Unknown}
                                                     : taskStateCell(task.state),
                 {result, {}, State::None, result}},
                {},
                task.detail.sha256.isEmpty() ? result : u"%1 · SHA-256 %2"_s.arg(result, task.detail.sha256)};
        for (const RestartStep &step : task.detail.steps) {
            const QString started = step.phase == RestartPhase::Done ? QString(ClusterTask::done) : task.state;
            const int order = -static_cast<int>(row.children.size()); // the newest task is on top
            row.children.push_back({row.key + step.nodeId,
                                    {{step.name},
                                     {{}, order},
                                     {},
                                     {},
                                     taskStateCell(step.phase == RestartPhase::Waiting ? QString() : started),
                                     {restartStepText(step)}},
                                    {},
                                    restartStepText(step)});
        }
        rows.push_back(std::move(row));
    }
    return rows;
}

std::vector<LaneChart::Lane> restartLanes(const ClusterTask &task)
{
    const std::pair<RestartPhase, QString> lastPhases[] = {{RestartPhase::Checking, TaskRows::tr("Check")},
                                                           {RestartPhase::Drained, TaskRows::tr("Drain")},
                                                           {RestartPhase::Restarting, TaskRows::tr("Restart")},
                                                           {RestartPhase::Settling, TaskRows::tr("Return")}};
    std::vector<LaneChart::Lane> lanes;
    for (const RestartStep &step : task.detail.steps) {
        LaneChart::Lane &lane = lanes.emplace_back(LaneChart::Lane{step.name, restartStepText(step)});
        RestartPhase before = RestartPhase::Waiting;
        for (const auto &[last, name] : lastPhases) {
            const State state = step.phase > last ? State::Ok : step.phase > before ? taskStateCell(task.state).state : State::Planned;
            lane.bands.push_back({std::ssize(lane.bands), std::ssize(lane.bands) + 1, {name, {}, state}});
            before = last;
        }
    }
    return lanes;
}

std::vector<Column> periodicJobColumns()
{
    return {{u"job"_s, TaskRows::tr("Job")},   {u"last"_s, TaskRows::tr("Last run")}, {u"next"_s, TaskRows::tr("Next run")},
            {u"node"_s, TaskRows::tr("Node")}, {u"state"_s, TaskRows::tr("State")},   {u"result"_s, TaskRows::tr("Result")}};
}

std::vector<Row> periodicJobRows(const std::vector<JobReport> &jobs)
{
    std::vector<Row> rows;
    for (const JobReport &job : jobs) {
        const QString state = job.startedAt > job.finishedAt ? QString(ClusterTask::running) : job.result;
        bool isCount = false; // the node stores the result in English
        const qint64 count = QString(job.message).remove(" rows"_L1).toLongLong(&isCount);
        const QString result = isCount ? QCoreApplication::translate("Maintenance", "Rows: %L1").arg(count) : job.message;
        rows.push_back({job.name,
                        {{job.name},
                         jobTimeCell(job.startedAt),
                         jobTimeCell(job.dueAt),
                         {job.owner},
                         taskStateCell(state),
                         {result, {}, State::None, result}}});
    }
    return rows;
}

} // namespace mdash::console
