// Helpers for the tests of the main window. They run against real nodes, which test_shell.py starts.
#pragma once

#include "support/testclass.h"
#include "widgets/banner.h"
#include "windowkit.h"

namespace mdash::console::shelltest {

inline constexpr int timeoutMs = hangLimit;
inline const QString marked = u"<b>x</b> & =y|z"_s; // test_shell.py uses this text in a setting and in names

inline void keys(QWidget &window, const char *sequence)
{
    window.activateWindow();
    if (!QTest::qWaitForWindowActive(&window))
        qFatal("the window does not get the keyboard");
    QTest::keySequence(&window, QKeySequence(QString::fromLatin1(sequence)));
}

/// Types @p text into the open palette. Returns when Enter has closed the palette.
inline void respond(const QString &text, Qt::KeyboardModifiers modifiers = {})
{
    const QPointer palette = &shown<CommandPalette>();
    auto &field = part<QLineEdit>(*palette, [](const QLineEdit &) { return true; });
    field.setText(text);
    QTest::keyClick(&field, Qt::Key_Return, modifiers);
    if (!QTest::qWaitFor(
            [&palette] {
                const QWidget *still = palette;
                return !still || !still->isVisible();
            },
            timeoutMs))
        qFatal("nothing was found for %s", qPrintable(text));
}

inline void run(MainWindow &window, const QString &typed, Qt::KeyboardModifiers modifiers = {})
{
    QCoreApplication::processEvents(); // otherwise the previous palette would close this one as it disappears
    keys(window, "Ctrl+K");
    respond(typed, modifiers);
}

inline RowsView &shownTable(const QWidget &window, const QString &name = u"Cluster settings"_s)
{
    return part<RowsView>(window, [&name](const RowsView &each) { return each.isVisible() && each.accessibleName() == name; });
}

/// Restarts the console with the same settings directory.
inline MainWindow &restart(std::optional<WindowManager> &windowManager, const QTemporaryDir &folder, Command command)
{
    windowManager->signOut();
    command.credentials = {.user = u"admin"_s, .secret = Secret(password.toUtf8())};
    OpenCluster *cluster = windowManager.emplace(command, folder.path()).start().value_or(nullptr);
    if (!cluster)
        qFatal("the profile was not opened");
    return cluster->window();
}

struct FakePage final : Page
{
    explicit FakePage(const QString &id) : Page({id, id, {}, {}}) { body().addWidget(prompt); }
    void refresh() override { ++refreshes; }
    QStringList unsavedChanges() const override { return unsaved; }
    using Page::setFailed;
    QStringList unsaved;
    Banner *prompt = new Banner(this);
    int refreshes = 0;
};

} // namespace mdash::console::shelltest
