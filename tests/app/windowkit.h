// Drives the console's windows as a user does: by their visible text.
#pragma once

#include "support/timelimits.h"
#include "widgets/actionbar.h"
#include "widgets/consolestyle.h"
#include "widgets/rowsview.h"
#include "windowmanager.h"

#include <QAbstractButton>
#include <QAbstractItemModelTester>
#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

namespace mdash::console {

using namespace Qt::Literals::StringLiterals;
using Phase = ConnectionState::Phase;

inline const QString password = u"a-password-for-tests"_s;

inline QString nodeUrl()
{
    return qEnvironmentVariable("MDASH_NODE");
}

template<class Part>
Part &part(const QObject &parent, const std::function<bool(const Part &)> &isIt)
{
    for (Part *each : parent.findChildren<Part *>()) {
        if (isIt(*each))
            return *each;
    }
    qFatal("the window has no such %s", Part::staticMetaObject.className());
}

template<class Part>
Part &part(const QObject &parent, const QString &name)
{
    return part<Part>(parent, [&name](const Part &each) { return each.objectName() == name || each.accessibleName() == name; });
}

/// Clicks a button, or its entry in the "More" menu if the button does not fit.
inline void press(const QWidget &window, const QString &text)
{
    for (const QToolButton *more : window.findChildren<QToolButton *>()) {
        const bool isOverflow = more->isVisible() && more->menu() && !more->defaultAction() && qobject_cast<ActionBar *>(more->parent());
        for (QAction *action : isOverflow ? more->menu()->actions() : QList<QAction *>()) {
            if (action->iconText() == text || action->text().remove(u'&') == text)
                return action->trigger();
        }
    }
    part<QAbstractButton>(window, [&text](const QAbstractButton &each) {
        return each.isVisible() && each.text().remove(u'&') == text;
    }).click();
}

inline void enter(const QWidget &window, const QString &field, const QString &text)
{
    auto &edit = part<QLineEdit>(window, field);
    edit.setText(text);
    QTest::keyClick(&edit, Qt::Key_Return);
}

/// The text of the visible banners, labels and cells, one per line.
inline QString visibleText(const QWidget &window)
{
    QStringList lines;
    for (const QWidget *each : window.findChildren<QWidget *>()) {
        if (!each->isVisible())
            continue;
        if (const auto *label = qobject_cast<const QLabel *>(each))
            lines.append(label->text());
        const auto *view = qobject_cast<const RowsView *>(each);
        for (int row = 0; view && row < view->model()->rowCount(); ++row) {
            QString &line = lines.emplace_back();
            for (int column = 0; column < view->model()->columnCount(); ++column)
                line += view->model()->index(row, column).data().toString() + u'|';
        }
    }
    return lines.join(u'\n');
}

#define WAIT_TO_SEE(window, text)                                                                                                          \
    QTRY_VERIFY2_WITH_TIMEOUT(visibleText(window).contains(text), qPrintable(visibleText(window)), mdash::hangLimit)

template<class Window>
Window &shown()
{
    for (QWidget *each : QApplication::topLevelWidgets()) {
        if (auto *window = qobject_cast<Window *>(each); window && window->isVisible())
            return *window;
    }
    qFatal("no %s is shown", Window::staticMetaObject.className());
}

inline void saveScreenshots(QWidget &window, const QString &name)
{
    const QString folder = qEnvironmentVariable("MDASH_PICTURES");
    if (folder.isEmpty())
        return;
    for (const auto &[theme, word] : {std::pair(ColourTheme::Dark, u"dark"_s), std::pair(ColourTheme::Light, u"light"_s)}) {
        QApplication::setPalette(paletteOf(theme));
        QTest::qWait(50);
        window.grab().save(u"%1/console-%2-%3.png"_s.arg(folder, name, word));
    }
}

/// A console that was started with one profile and a password file.
struct Started
{
    explicit Started(Profile profile, const QString &page = {}, const QByteArray &secret = password.toUtf8())
    {
        profile.user = u"admin"_s;
        const auto stored = ProfileStore(folder.path()).put(profile);
        windowManager.emplace(
            Command{.profile = profile.name, .credentials = {.user = profile.user, .secret = Secret(secret)}, .page = page}, folder.path());
        cluster = stored ? windowManager->start().value_or(nullptr) : nullptr;
        if (!cluster)
            qFatal("the profile was not opened");
        cluster->window().pageRegistry().createAll(); // so that widgets can be found on any page
    }
    ~Started() { windowManager->signOut(); }

    QTemporaryDir folder;
    std::optional<WindowManager> windowManager;
    OpenCluster *cluster = nullptr;
};

/// The setup that main() performs before it opens a window.
inline void prepareApplication()
{
    QApplication::setApplicationVersion(u"" MDASH_VERSION ""_s);
    QApplication::setStyle(new ConsoleStyle);
}

} // namespace mdash::console
