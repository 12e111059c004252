// Console benchmark. measure_console.py starts it with a node. Work is measured in CPU time, which other processes do not affect.
// Usage: bench_console NODE PASSWORD IDLE_SECONDS WALK_SECONDS
#include "pagelist.h"
#include "widgets/consolestyle.h"
#include "widgets/filterbar.h"
#include "widgets/rowsview.h"
#include "windowmanager.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QRandomGenerator>
#include <QScrollBar>
#include <QTemporaryDir>

#include <cstdio>
#include <ctime>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;
using namespace mdash::console;

namespace {

double cpuMs(clockid_t clock = CLOCK_THREAD_CPUTIME_ID)
{
    timespec time{};
    clock_gettime(clock, &time);
    return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
}

double residentMb()
{
    QFile status(u"/proc/self/status"_s);
    const QString text = status.open(QIODevice::ReadOnly) ? QString::fromLatin1(status.readAll()) : QString();
    return text.section(u"VmRSS:"_s, 1).section(u"kB"_s, 0, 0).toDouble() * 1024 / 1e6;
}

double costOf(const std::function<void()> &work)
{
    const double before = cpuMs();
    work();
    return cpuMs() - before;
}

/// Runs the event loop for @p span or until @p isOver. Returns its longest iteration.
double pass(std::chrono::milliseconds span, const std::function<bool()> &isOver = {})
{
    QTimer end;
    end.setSingleShot(true);
    end.start(span);
    double longestStall = 0;
    while (end.isActive() && !(isOver && isOver())) {
        longestStall = std::max(longestStall, costOf([] {
                                    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
                                    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
                                }));
    }
    return longestStall;
}

void measureRows()
{
    KeyedModel model({{u"login"_s, u"Login"_s},
                      {u"name"_s, u"Name"_s},
                      {u"mail"_s, u"E-mail"_s},
                      {u"role"_s, u"Role"_s},
                      {u"seen"_s, u"Seen"_s, true},
                      {u"state"_s, u"State"_s}});
    QRandomGenerator random(1);
    std::vector<Row> rows;
    for (int number = 0; number < 20'000; ++number) {
        const QString login = QString::number(random.generate64(), 36);
        const int seen = random.bounded(100'000);
        rows.push_back({QString::number(number),
                        {{login, {}},
                         {u"Änne "_s + login, {}},
                         {login + u"@example.org"_s, {}},
                         {seen % 2 ? u"Viewer"_s : u"Editor"_s, {}},
                         {QString::number(seen), seen},
                         {u"Active"_s, {}, State::Ok}}});
    }
    RowsView view(model);
    FilterBar bar(view, {});
    view.resize(1100, 700);
    view.show();
    pass(100ms);
    const std::pair<const char *, std::function<void()>> steps[] = {
        {"put in", [&] { model.setRows(rows); }},
        {"refreshed", [&] { model.setRows(rows); }},
        {"sorted by a number", [&] { view.sortByColumn(4, Qt::DescendingOrder); }},
        {"sorted by a name", [&] { view.sortByColumn(1, Qt::AscendingOrder); }},
        {"filtered to half", [&] { bar.setText(u"role:viewer example"_s); }},
        {"unfiltered", [&] { bar.setText({}); }}};
    for (const auto &[name, step] : steps)
        std::printf("20,000 rows %s, and painted: %.0f ms\n", name, costOf(step) + costOf([] { QCoreApplication::processEvents(); }));
}

void measureIdle(std::chrono::seconds span)
{
    pass(8s); // the other pages are created, and the first badges are fetched
    QElapsedTimer wall;
    wall.start();
    const double before = cpuMs(CLOCK_PROCESS_CPUTIME_ID);
    pass(span);
    std::printf("idle with three windows: %.2f %% of a core, %.0f MB\n",
                100 * (cpuMs(CLOCK_PROCESS_CPUTIME_ID) - before) / static_cast<double>(wall.elapsed()), residentMb());
}

/// A user's actions on a page. Each runs in its own event loop iteration.
std::vector<std::function<void()>> stepsOn(MainWindow &window, const QString &id, int round)
{
    const auto inTable = [&window, id](const std::function<void(RowsView &)> &action) {
        return [&window, id, action] {
            const QList<RowsView *> views = window.page(id)->findChildren<RowsView *>();
            if (const auto seen = std::ranges::find_if(views, &QWidget::isVisible); seen != views.end())
                action(**seen);
        };
    };
    const auto filter = [&window, id](const QString &text) {
        return [&window, id, text] {
            if (auto *bar = window.page(id)->findChild<FilterBar *>())
                bar->setText(text);
        };
    };
    return {[&window, id] { window.go(id); },
            inTable([round](RowsView &view) { view.setCurrentIndex(view.rows().index(round % std::max(1, view.rows().rowCount()), 0)); }),
            inTable([round](RowsView &view) { view.sortByColumn(round % view.rows().columnCount(), Qt::DescendingOrder); }),
            inTable([](RowsView &view) { view.verticalScrollBar()->setValue(view.verticalScrollBar()->maximum()); }),
            filter(u"1"_s),
            filter({}),
            [&window] { window.clock().now(); }};
}

void measureWalk(MainWindow &window, std::chrono::seconds span)
{
    QHash<QString, double> longestStall;
    const QDeadlineTimer end(span);
    for (int round = 0; round == 0 || !end.hasExpired(); ++round) {
        for (const QString &id : pageIds()) {
            for (const auto &step : stepsOn(window, id, round)) {
                const double action = costOf(step);
                longestStall[id] = std::max({longestStall[id], action, pass(300ms)});
            }
        }
    }
    for (const QString &id : pageIds())
        std::printf("longest stall on %s: %.0f ms\n", qPrintable(id), longestStall[id]);
    std::printf("after the walk: %.0f MB\n", residentMb());
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    if (arguments.size() != 5)
        qFatal("expected NODE PASSWORD IDLE_SECONDS WALK_SECONDS");
    QApplication::setApplicationVersion(u"" MDASH_VERSION ""_s);
    QApplication::setStyle(new ConsoleStyle);
    const QTemporaryDir folder;
    std::vector<Profile> profiles;
    for (const QString &name : {u"one"_s, u"two"_s, u"three"_s})
        profiles.push_back(ProfileStore(folder.path()).put({.name = name, .nodes = {arguments[1]}}).value_or(Profile()));
    const Credentials admin{.user = u"admin"_s, .secret = mdash::Secret(arguments[2].toUtf8()), .signsInAgain = false};

    QElapsedTimer wall;
    wall.start();
    WindowManager windowManager({.profile = profiles[0].name, .credentials = admin}, folder.path());
    OpenCluster *first = windowManager.start().value_or(nullptr);
    if (!first)
        qFatal("the profile was not opened");
    const auto exists = [&page = first->window().pageRegistry().page({})] { return page.progress() == Page::Progress::Ready; };
    pass(30s, exists);
    if (!exists())
        qFatal("the first page did not come");
    QCoreApplication::processEvents();
    std::printf("first page: %lld ms by the clock; %.0f ms of CPU since the program began\n", wall.elapsed(),
                cpuMs(CLOCK_PROCESS_CPUTIME_ID));

    windowManager.open(profiles[1], admin);
    windowManager.open(profiles[2], admin);
    windowManager.open(profiles[0], {});
    measureIdle(std::chrono::seconds(arguments[3].toInt()));
    measureWalk(first->window(), std::chrono::seconds(arguments[4].toInt()));
    windowManager.signOut();
    measureRows();
}
