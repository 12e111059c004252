// mdash-simulator: runs clusters through seeded faults. See README.md.
#include "simulator/faults.h"
#include "simulator/oracle.h"
#include "simulator/simulatednode.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>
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
        QTextStream(stderr) << (runningWorld ? runningWorld->trace.join(u'\n') : QString()) << '\n' << text << '\n';
    else if (runningWorld && text.contains("no such column"_L1))
        runningWorld->violate(u"reduceUnusedTables() has removed too much: "_s + text);
    else if (runningWorld && type != QtDebugMsg && type != QtInfoMsg)
        runningWorld->log(u"    "_s + text.left(240));
}

struct Outcome
{
    QString violation;
    QStringList trace;
    size_t traceHash;
};

Outcome simulate(unsigned seed, const Options &options, Statistics &statistics)
{
    const QString parent = !options.keepsFilesIn.isEmpty()         ? options.keepsFilesIn
                           : QFileInfo(u"/dev/shm"_s).isWritable() ? u"/dev/shm"_s
                                                                   : QDir::tempPath();
    QTemporaryDir directory(u"%1/mdash-simulator-%2-XXXXXX"_s.arg(parent).arg(seed));
    if (!directory.isValid())
        qFatal("no directory can be created in %s: %s", qPrintable(parent), qPrintable(directory.errorString()));
    directory.setAutoRemove(options.keepsFilesIn.isEmpty());
    World world(seed, options, statistics, directory.path());
    runningWorld = &world;
    Users users(world);
    Faults faults(world);
    Oracle oracle(world, users);
    for (const auto &node : world.nodes) {
        world.note(node->name() + (node->evaluates ? u" starts"_s : u" starts, without evaluation"_s));
        node->start();
    }
    for (Millis time = 1s; time <= options.duration && world.violation.isEmpty(); time += 1s) {
        world.scheduler.runUntil(time);
        oracle.check();
        for (const auto &node : world.nodes) {
            if (node->isRunning() && node->process->isReplaced) {
                world.note(node->name() + u" starts again, in another cluster"_s);
                node->crash();
                node->start();
            }
        }
        users.step();
        faults.step();
    }
    if (world.violation.isEmpty())
        oracle.checkRecovery();
    runningWorld = nullptr;
    return {world.violation, world.trace, world.traceHash};
}

void printStatistics(const Statistics &statistics, int seeds, double minutes)
{
    QTextStream out(stdout);
    out << u"%1 seeds, %2 a minute; %3 notifications, of which %4 are duplicates with a documented cause; the longest delay is %5 s\n"_s
               .arg(seeds)
               .arg(seeds / minutes, 0, 'f', 1)
               .arg(statistics.notifications)
               .arg(statistics.allowedDuplicates)
               .arg(statistics.longestDelay / 1s);
    for (const auto &[kind, count] : statistics.faults)
        out << "fault " << faultNames().at(static_cast<int>(kind)) << ": " << count << '\n';
    for (const auto &[phase, count] : statistics.phases)
        out << "phase " << nameOf(phase) << ": " << count << '\n';
    for (const auto &[transition, count] : statistics.transitions)
        out << "transition " << nameOf(transition.first) << " -> " << nameOf(transition.second) << ": " << count << '\n';
}

Options optionsOf(const QCommandLineParser &parser)
{
    Options options{.duration = parser.value(u"minutes"_s).toInt() * 1min,
                    .deadline = parser.value(u"deadline"_s).toInt() * 1s,
                    .kinds = {},
                    .without = parser.value(u"without"_s),
                    .keepsFilesIn = parser.value(u"keep"_s),
                    .printsTrace = parser.isSet(u"trace"_s)};
    for (const QString &name : parser.value(u"faults"_s).split(u',', Qt::SkipEmptyParts)) {
        if (!faultNames().contains(name))
            qFatal("--faults: expected some of %s, got %s", qPrintable(faultNames().join(u',')), qPrintable(name));
        options.kinds.insert(static_cast<Fault::Kind>(faultNames().indexOf(name)));
    }
    return options;
}

/// Returns whether one of @p count seeds has a violation without the fix, and none with it.
bool needsFix(const Options &options, unsigned first, unsigned count)
{
    Options fixed = options;
    fixed.without.clear();
    Statistics ignored;
    for (unsigned seed = first; seed < first + count; ++seed) {
        const QString violation = simulate(seed, options, ignored).violation;
        if (violation.isEmpty())
            continue;
        const QString withFix = simulate(seed, fixed, ignored).violation;
        QTextStream(stdout) << "seed " << seed << " without the fix: " << violation << "\nseed " << seed
                            << " with it: " << (withFix.isEmpty() ? u"no violation"_s : withFix) << '\n';
        return withFix.isEmpty();
    }
    QTextStream(stdout) << "no seed has a violation without the fix\n";
    return false;
}

bool runSeeds(const QCommandLineParser &parser)
{
    const Options options = optionsOf(parser);
    const unsigned first = parser.value(u"seed"_s).toUInt(), count = parser.value(u"count"_s).toUInt();
    if (!options.without.isEmpty())
        return needsFix(options, first, count);
    Statistics statistics;
    QElapsedTimer timer;
    timer.start();
    int failures = 0;
    for (unsigned seed = first; seed < first + count; ++seed) {
        Outcome outcome = simulate(seed, options, statistics);
        if (Statistics ignored; parser.isSet(u"twice"_s) && simulate(seed, options, ignored).traceHash != outcome.traceHash)
            outcome.violation = u"the second run differs"_s;
        if (outcome.violation.isEmpty())
            continue;
        QTextStream out(stdout);
        if (++failures == 1 && !options.printsTrace)
            out << outcome.trace.join(u'\n') << '\n';
        out << "seed " << seed << ": " << outcome.violation << '\n';
    }
    printStatistics(statistics, static_cast<int>(count), static_cast<double>(timer.elapsed()) / 60'000);
    return failures == 0;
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
    parser.addOptions(
        {{u"seed"_s, u"The first seed."_s, u"number"_s, u"1"_s},
         {u"count"_s, u"How many seeds to run."_s, u"number"_s, u"1"_s},
         {u"minutes"_s, u"Simulated minutes per seed."_s, u"number"_s, u"30"_s},
         {u"deadline"_s, u"Seconds in which an alert must arrive, from its change or the last fault."_s, u"number"_s, u"120"_s},
         {u"faults"_s, u"Only these kinds: "_s + faultNames().join(u", "_s), u"list"_s},
         {u"without"_s,
          u"Takes out a fix, and succeeds only if a seed needs it: admission, table-probe, refresh, yielding, peer-results or callers."_s,
          u"fix"_s},
         {u"keep"_s, u"Keeps the database and the nodes' files there, as they are at the end or the violation."_s, u"directory"_s},
         {u"twice"_s, u"Runs each seed twice, and compares the traces."_s},
         {u"trace"_s, u"Prints what happens."_s}});
    parser.process(application);
    qInstallMessageHandler(keepLogLine);
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    sqlite3_config(SQLITE_CONFIG_SINGLETHREAD);
    mallopt(M_TRIM_THRESHOLD, 1 << 28); // stacks and images come and go
    mallopt(M_MMAP_THRESHOLD, 1 << 24);
    sqlite3_vfs_register(sqlite3_vfs_find("unix-excl"), 1); // one process needs no file locks
    return runSeeds(parser) ? 0 : 1;
}
