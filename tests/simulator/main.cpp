// mdash-simulator: runs clusters through seeded faults. See README.md.
#include "features/outage/mode/roundinvariants.h"
#include "simulator/faults.h"
#include "simulator/oracle.h"
#include "simulator/simulatednode.h"
#include "simulator/team.h"
#include "simulator/teamcheck.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTextStream>

#include <malloc.h>
#include <sqlite3.h>

namespace mdash::simulator {
namespace {

World *runningWorld = nullptr; // for the log

void keepLogLine(QtMsgType type, const QMessageLogContext &, const QString &text)
{
    if (type == QtFatalMsg)
        QTextStream(stderr) << (runningWorld ? runningWorld->outcome.trace.join(u'\n') : QString()) << '\n' << text << '\n';
    else if (runningWorld && text.contains("no such column"_L1))
        runningWorld->violate(u"reduceUnusedTables() has removed too much: "_s + text);
    else if (runningWorld && text.startsWith(brokenInvariantMark))
        runningWorld->violate(text);
    else if (runningWorld && type != QtDebugMsg && type != QtInfoMsg)
        runningWorld->log(u"    "_s + text.left(240));
}

Outcome simulate(const Schedule &schedule, const Options &options)
{
    const QString parent = !options.keepsFilesIn.isEmpty()         ? options.keepsFilesIn
                           : QFileInfo(u"/dev/shm"_s).isWritable() ? u"/dev/shm"_s
                                                                   : QDir::tempPath();
    QTemporaryDir directory(u"%1/mdash-simulator-%2-XXXXXX"_s.arg(parent).arg(schedule.seed));
    if (!directory.isValid())
        qFatal("no directory can be created in %s: %s", qPrintable(parent), qPrintable(directory.errorString()));
    directory.setAutoRemove(options.keepsFilesIn.isEmpty());
    World world(schedule, options, directory.path());
    runningWorld = &world;
    Users users(world);
    Team team(world);
    Faults faults(world);
    Oracle oracle(world, users);
    for (const auto &node : world.nodes) {
        world.note(node->name() + (node->evaluates ? u" starts"_s : u" starts, without evaluation"_s));
        node->start();
    }
    for (Millis time = 1s; time <= schedule.duration; time += 1s) {
        world.scheduler.runUntil(time);
        oracle.check();
        for (const auto &node : world.nodes)
            node->step();
        users.step();
        faults.step();
        if (world.team) {
            team.step();
            world.team->step();
        }
    }
    oracle.checkRecovery();
    runningWorld = nullptr;
    return world.outcome;
}

/// Adds a violation unless the run was in the situation that the schedule describes, and needs the safeguard that it names.
void checkSituation(const Schedule &schedule, Outcome &outcome)
{
    const auto lineWith = [](const QString &pattern) { return QRegularExpression(u".*(%1).*"_s.arg(pattern)); };
    qsizetype line = -1;
    for (const QString &pattern : schedule.expected) {
        line = outcome.trace.indexOf(lineWith(pattern), line + 1);
        if (line < 0)
            return outcome.violations.append(u"the trace does not go on with: "_s + pattern);
    }
    for (const QString &pattern : schedule.forbidden) {
        for (const QString &found : outcome.trace.filter(lineWith(pattern)))
            outcome.violations.append(u"the trace must not have: "_s + found);
    }
    if (!schedule.safeguard.isEmpty() &&
        simulate(schedule, {.without = schedule.safeguard}).trace.indexOf(lineWith(schedule.violationWithout)) < 0)
        outcome.violations.append(u"without %1, the trace does not have: %2"_s.arg(schedule.safeguard, schedule.violationWithout));
}

QString contentOf(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s: %s", qPrintable(path), qPrintable(file.errorString()));
    return QString::fromUtf8(file.readAll());
}

std::vector<Fault::Kind> kindsIn(const QString &list)
{
    std::vector<Fault::Kind> kinds;
    for (const QString &name : list.split(u',', Qt::SkipEmptyParts)) {
        if (!faultNames.contains(name))
            qFatal("--faults: expected some of %s, got %s", qPrintable(faultNames.join(u',')), qPrintable(name));
        kinds.push_back(static_cast<Fault::Kind>(faultNames.indexOf(name)));
    }
    return kinds;
}

Schedule scheduleOf(const QString &run, const QCommandLineParser &parser)
{
    if (run.toUInt() == 0)
        return Schedule::parse(contentOf(run));
    if (parser.isSet(u"team"_s))
        return Schedule::randomWithTeam(run.toUInt());
    return Schedule::random(run.toUInt(), kindsIn(parser.value(u"faults"_s)));
}

/// @p run is a seed or the path of a schedule. Returns false if it has a violation.
bool runOne(const QString &run, const QCommandLineParser &parser, Totals &totals)
{
    const Options options{.keepsFilesIn = parser.value(u"keep"_s), .printsTrace = parser.isSet(u"trace"_s)};
    const Schedule schedule = scheduleOf(run, parser);
    QTextStream out(stdout);
    if (parser.isSet(u"print"_s)) {
        out << schedule.text();
        return true;
    }
    Outcome outcome = simulate(schedule, options);
    checkSituation(schedule, outcome);
    if (parser.isSet(u"twice"_s) && simulate(Schedule::parse(schedule.text()), options).traceHash != outcome.traceHash)
        outcome.violations.append(u"the second run differs"_s);
    totals.add(outcome);
    if (!outcome.violations.isEmpty() && !options.printsTrace)
        out << outcome.trace.join(u'\n') << '\n';
    out << run << ": " << outcome.summary() << '\n';
    if (parser.isSet(u"pairs"_s))
        out << run << " reaches " << outcome.pairsText() << '\n';
    for (const QString &violation : outcome.violations)
        out << run << " FAILS: " << violation << '\n';
    return outcome.violations.isEmpty();
}

bool runAll(const QCommandLineParser &parser)
{
    QStringList runs = parser.positionalArguments();
    for (unsigned i = 0; parser.positionalArguments().isEmpty() && i < parser.value(u"count"_s).toUInt(); ++i)
        runs.append(QString::number(parser.value(u"seed"_s).toUInt() + i));
    Totals totals;
    bool isGood = true;
    for (const QString &run : runs)
        isGood &= runOne(run, parser, totals);
    if (runs.size() > 1)
        isGood &= totals.reportChecks(parser.isSet(u"team"_s));
    return (!parser.isSet(u"pairs"_s) || totals.reportPairs()) && isGood;
}

} // namespace
} // namespace mdash::simulator

int main(int argc, char *argv[])
{
    using namespace mdash::simulator;
    QHashSeed::setDeterministicGlobalSeed();
    const QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addPositionalArgument(u"runs"_s, u"Seeds or files with schedules, instead of --seed and --count."_s, u"[runs...]"_s);
    parser.addOptions({{u"seed"_s, u"The first seed."_s, u"number"_s, u"1"_s},
                       {u"count"_s, u"How many seeds to run."_s, u"number"_s, u"1"_s},
                       {u"faults"_s, u"Only these kinds: "_s + faultNames.join(u", "_s), u"list"_s},
                       {u"team"_s, u"The seeds give failing replicas and edits, instead of faults of the database."_s},
                       {u"print"_s, u"Prints the schedule instead of running it."_s},
                       {u"pairs"_s, u"Prints the pairs of fault and phase, and fails unless the runs together reach all."_s},
                       {u"keep"_s, u"Keeps the database and the nodes' files there, as they are at the end."_s, u"directory"_s},
                       {u"twice"_s, u"Runs each schedule again from its text, and compares the traces."_s},
                       {u"trace"_s, u"Prints what happens."_s}});
    parser.process(application);
    qInstallMessageHandler(keepLogLine);
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    sqlite3_config(SQLITE_CONFIG_SINGLETHREAD);
    mallopt(M_TRIM_THRESHOLD, 1 << 28); // stacks and images come and go
    mallopt(M_MMAP_THRESHOLD, 1 << 24);
    sqlite3_vfs_register(sqlite3_vfs_find("unix-excl"), 1); // one process needs no file locks
    return runAll(parser) ? 0 : 1;
}
