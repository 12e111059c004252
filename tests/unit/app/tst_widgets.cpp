// What the shared widgets guarantee to every page.
#include "models/columnwidths.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/chartvalues.h"
#include "widgets/colours.h"
#include "widgets/filterbar.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"
#include "widgets/statelabel.h"

#include <QAbstractButton>
#include <QApplication>
#include <QContextMenuEvent>
#include <QDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QRandomGenerator>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>

#include <numeric>

using namespace mdash;
using namespace mdash::console;
using namespace Qt::Literals::StringLiterals;

namespace {

/// A page with every widget that can be green.
struct HealthyPage final : Page
{
    HealthyPage() : Page({u"a"_s, u"A"_s, {}, {}})
    {
        rows.setRows({{u"1"_s, {{u"node-1"_s}, {u"Ready"_s, {}, State::Ok}}}});
        label->showMessage(State::Ok, u"3 of 3 up"_s);
        banner->showMessage(State::Ok, u"Up."_s, u"All nodes are ready."_s);
        for (QWidget *widget : std::initializer_list<QWidget *>{banner, label, bar, view})
            body().addWidget(widget);
        resize(700, 400);
    }
    void refresh() override {}
    using Page::setFailed;
    using Page::setReady;

    KeyedModel rows{{{u"node"_s, u"Node"_s}, {u"state"_s, u"State"_s}}};
    RowsView *view = new RowsView(rows, this);
    FilterBar *bar = new FilterBar(*view, {}, this);
    StateLabel *label = new StateLabel(this);
    Banner *banner = new Banner(this);
};

bool showsGreen(QWidget &widget)
{
    const QImage image = widget.grab().toImage().convertToFormat(QImage::Format_RGB32);
    const auto *pixels = reinterpret_cast<const QRgb *>(image.constBits());
    const std::span all(pixels, static_cast<std::size_t>(image.width() * image.height()));
    return std::ranges::count(all, stateColours(widget.palette(), State::Ok).text.rgb()) > 0;
}

} // namespace

class tst_Widgets : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QApplication::setPalette(paletteOf(ColourTheme::Light)); }

    void onlyFreshDataIsGreen()
    {
        HealthyPage page;
        QCOMPARE(freshnessOf(*page.view), Freshness::Loading);
        QVERIFY(!showsGreen(page));
        page.setFailed({ErrorCode::Unavailable, u"Down."_s});
        QCOMPARE(freshnessOf(*page.view), Freshness::Failed);

        page.setReady();
        QVERIFY(showsGreen(*page.view) && showsGreen(*page.label) && showsGreen(*page.banner));

        page.setFailed({ErrorCode::Unavailable, u"Down."_s});
        QCOMPARE(freshnessOf(*page.view), Freshness::Stale);
        QVERIFY(!showsGreen(page));
        page.setFailed({ErrorCode::Forbidden, u"No."_s});
        QCOMPARE(freshnessOf(*page.view), Freshness::Forbidden);
        QVERIFY(!showsGreen(page));
    }

    void aFreshSectionOfAStalePageIsStale_unlessItIsDetached()
    {
        HealthyPage page;
        page.setReady();
        setFreshness(*page.view, Freshness::Fresh);
        page.markStale();
        QCOMPARE(freshnessOf(*page.view), Freshness::Stale);
        detachFreshness(*page.view);
        QCOMPARE(freshnessOf(*page.view), Freshness::Fresh);
    }

    void theIdentityColumnIsShortenedLast_afterOptionalOnesAreHidden()
    {
        const std::vector<ColumnSizeHint> needs{
            {.content = 300, .isIdentity = true}, {.content = 60}, {.content = 400}, {.content = 100, .isOptional = true}};
        QCOMPARE(columnWidths(needs, 1'000, 120), (std::vector{420, 80, 400, 100}));
        QCOMPARE(columnWidths(needs, 600, 120), (std::vector{300, 60, 140, 100}));
        QCOMPARE(columnWidths(needs, 500, 120), (std::vector{300, 60, 140, 0}));
        QCOMPARE(columnWidths(needs, 340, 120), (std::vector{200, 60, 80, 0}));
    }

    void columnsFillTheTableExactly()
    {
        QRandomGenerator random(26);
        for (int round = 0; round < 500; ++round) {
            std::vector<ColumnSizeHint> needs(random.bounded(1U, 13U));
            for (ColumnSizeHint &need : needs)
                need = {.content = random.bounded(30, 900), .isOptional = random.bounded(3) == 0};
            needs.front().isIdentity = true;
            const int available = random.bounded(400, 1'600);
            const std::vector<int> widths = columnWidths(needs, available, 120);
            QCOMPARE(std::accumulate(widths.begin(), widths.end(), 0), available);
        }
    }

    void chartValuesUseTheSeparatorsOfTheLocale()
    {
        const auto restore = qScopeGuard([before = QLocale()] { QLocale::setDefault(before); });
        QLocale::setDefault(QLocale(QLocale::German));
        QCOMPARE(withLocalSeparators(u"-2.5 ms"_s), u"-2,5 ms"_s);
        QCOMPARE(withLocalSeparators(u"$1,234.50"_s), u"$1.234,50"_s);
        QCOMPARE(withLocalSeparators(u"24.12.2026"_s), u"24.12.2026"_s);
    }

    void anOptionalColumnWithALongTitleStaysShownOrHidden()
    {
        KeyedModel rows({{u"name"_s, u"Name"_s}, {u"count"_s, u"A title much longer than its cells"_s, false, true}});
        rows.setRows({{u"1"_s, {{u"A name that needs most of the width"_s}, {u"1"_s}}}});
        RowsView view(rows, nullptr);
        view.show();
        for (int width = 600; width >= 200; width -= 20) {
            view.resize(width, 200);
            for (int round = 0; round < 5; ++round)
                QApplication::processEvents();
            const QSignalSpy resized(view.header(), &QHeaderView::sectionResized);
            QApplication::processEvents();
            QCOMPARE(resized.size(), 0);
        }
        QVERIFY(view.isColumnHidden(1));
    }

    void rowActionsAreInTheContextMenu_andInMoreWhereTheyDoNotFit()
    {
        HealthyPage page;
        QList<QAction *> actions;
        for (int i = 0; i < 8; ++i)
            page.bar->add(actions.emplace_back(new QAction(u"A rather long action %1"_s.arg(i), &page)));
        page.show();
        QCOMPARE(page.width(), 700);
        QCOMPARE(page.bar->findChild<ActionBar *>()->findChild<QMenu *>()->actions().last(), actions.last());

        QContextMenuEvent click(QContextMenuEvent::Mouse, {10, 10}, {10, 10});
        QApplication::sendEvent(page.view->viewport(), &click);
        QCOMPARE(page.view->findChild<QMenu *>()->actions().first(8), actions);
    }

    void aConfirmationCanBeCancelled()
    {
        Banner banner;
        const QSignalSpy actionTriggered(&banner, &Banner::actionTriggered), cancelled(&banner, &Banner::cancelled);
        banner.confirmDestructive(u"Delete Ops?"_s, u"3 dashboards are deleted."_s, u"Delete"_s, u"Ops"_s);
        auto *dialog = banner.findChild<QDialog *>();
        QVERIFY(dialog->isWindow() && dialog->isModal());
        QTest::keyClick(dialog, Qt::Key_Escape);
        QVERIFY(dialog->isHidden());
        QCOMPARE(cancelled.size(), 1);
        QCOMPARE(actionTriggered.size(), 0);
    }

    void aNewConfirmationFocusesCancel_anUpdateLeavesTheFocus()
    {
        Banner banner;
        banner.confirm(u"Send now?"_s, u"To 3 addresses."_s, u"Send"_s);
        const auto *dialog = banner.findChild<QDialog *>();
        QCOMPARE(dialog->focusWidget()->property("text").toString(), u"Cancel"_s);

        dialog->findChildren<QAbstractButton *>().last()->setFocus();
        banner.confirm(u"Send now?"_s, u"To 4 addresses."_s, u"Send"_s);
        QCOMPARE(dialog->focusWidget()->property("text").toString(), u"Send"_s);
    }
};

QTEST_MAIN(tst_Widgets)
#include "tst_widgets.moc"
