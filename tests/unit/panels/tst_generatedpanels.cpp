#include "panelgenerator.h"

#include "base/computation.h"
#include "support/jsontext.h"
#include "support/mutations.h"

#include <QTest>

#include <csignal>
#include <unistd.h>

using namespace mdash;
using namespace mdash::test;

namespace {

constexpr std::size_t mebibyte = 1u << 20;

std::string runningCase;

void nameRunningCase(int signal)
{
    std::ignore = write(STDERR_FILENO, runningCase.data(), runningCase.size());
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

struct LimitedRun
{
    PanelView view;
    std::string json;
    QString limit; // the messageId of the one that it reached
    std::size_t peak = 0;
};

LimitedRun runWithin(std::size_t bytes, GeneratedPanel made)
{
    const PanelFixture fixture(made.json);
    const Frames cached = made.frames; // freeing the input would give it more room
    const MemoryBudget budget(MemoryBudget::Owner::Request, MemoryBudget::Limits().each - bytes);
    LimitedRun run;
    Computation computation({.cpuTime = std::chrono::minutes(2), .memory = MemoryCharge(budget)});
    try {
        run.view = made.build(fixture.panel);
        run.json = jsonOf(run.view);
        computation.check();
    } catch (const LimitReached &reached) {
        run.limit = reached.error.messageId;
    }
    run.peak = computation.peakBytes();
    return run;
}

/// Clients index one list of a body by another.
bool hasMatchingLists(const view::Body &body)
{
    if (const auto *table = std::get_if<view::TableBody>(&body))
        return std::ranges::all_of(table->rows, [&](const TableRow &row) { return row.size() == table->columns.size(); });
    if (const auto *chart = std::get_if<view::TimeSeriesBody>(&body))
        return std::ranges::all_of(chart->series, [&](const auto &one) { return one.legend.size() == chart->legend.columns.size(); });
    if (const auto *bars = std::get_if<view::BarsBody>(&body))
        return std::ranges::all_of(bars->series, [&](const auto &one) { return one.values.size() == bars->categories.size(); });
    const auto *heatmap = std::get_if<view::HeatmapBody>(&body);
    return !heatmap || heatmap->cells.size() == heatmap->x.size() * heatmap->y.size();
}

void checkGeneratedCase(quint32 seed)
{
    const bool isLarge = seed % 50 == 0;
    const std::size_t limit = (isLarge ? 1 : 256) * mebibyte;
    GeneratedPanel made = PanelGenerator(seed).panel(isLarge);
    runningCase = "MD_TEST_SEED=" + std::to_string(seed) + " MD_TEST_SEEDS=1 " + made.json + '\n';
    LimitedRun run;
    QVERIFY_THROWS_NO_EXCEPTION(run = runWithin(limit, std::move(made)));
    QCOMPARE_LE(run.peak, limit + 2 * mebibyte);
    if (isLarge && run.limit == u"memory.requestLimit")
        return;
    QCOMPARE(run.limit, QString());
    QVERIFY(JsonDocument::parse(run.json, {.bytes = limit}));
    QVERIFY(hasMatchingLists(run.view.body));
}

GeneratedPanel tableOfLabelledSeries(int count, const std::string &step)
{
    Frame frame = series(std::string(2'000, 'x'), std::vector(1'000, 1.0));
    for (int i = 0; i < 10; ++i)
        frame.fields[1].labels->emplace("label" + std::to_string(i), std::string(60, 'x'));
    return {jsonText("{'type':'table','transformations':[" + step + "]}"), Frames(count, frame)};
}

} // namespace

class tst_GeneratedPanels : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anyPanel_endsWithAViewOrAtItsLimit()
    {
        for (const int signal : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV})
            std::signal(signal, nameRunningCase);
        forSeeds(5'000, checkGeneratedCase);
        if (QTest::currentTestFailed())
            qWarning("%s", runningCase.c_str());
        runningCase.clear();
    }

    void labelsToFields_isSkippedBeforeItBuildsTooMuch()
    {
        const LimitedRun run = runWithin(8 * mebibyte, tableOfLabelledSeries(100, "{'id':'labelsToFields'}"));
        QCOMPARE(run.limit, QString());
        QVERIFY(run.json.find("more than 1000000 cells") != std::string::npos);
    }

    void nestedTables_shareTheirLabels()
    {
        const std::string step = "{'id':'groupToNestedTable','options':{'fields':{'Time':{'operation':'groupby'}}}}";
        const LimitedRun run = runWithin(32 * mebibyte, tableOfLabelledSeries(30, step));
        QCOMPARE(run.limit, QString());
        QCOMPARE(std::get<view::TableBody>(run.view.body).nested.at(999).rows.size(), 1u);
    }

    void nameInEachRow_endsAtTheLimit()
    {
        const LimitedRun run = runWithin(8 * mebibyte, tableOfLabelledSeries(30, "{'id':'seriesToRows'}"));
        QCOMPARE(run.limit, u"memory.requestLimit");
        QCOMPARE_LE(run.peak, 9 * mebibyte);
    }

    void rowWithTooManyStates_isCutWithANotice()
    {
        const Frame frame = series("a", std::vector(500'001, 1.0), 1);
        const PanelView view = PanelFixture(jsonText("{'type':'status-history'}")).view({frame});
        QCOMPARE(view.notices.at(0).text.toStdString(), "The first 500000 of 500001 values are shown.");
    }

    void columnsOfDifferentLengths_giveAnError()
    {
        Frame frame = series("a", {1, 2});
        frame.fields[1].values.appendNull();
        for (const PanelUse use : {PanelUse::View, PanelUse::Data})
            QCOMPARE(runWithin(mebibyte, {"{}", {frame}, use}).view.error.value().messageId, "panel.invalidData");
    }
};

QTEST_APPLESS_MAIN(tst_GeneratedPanels)
#include "tst_generatedpanels.moc"
