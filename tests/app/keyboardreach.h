// Finds accessibility problems of a window for keyboard and screen reader users.
#pragma once

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QGroupBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QTabBar>
#include <QTest>
#include <QTextEdit>

namespace mdash::console {

using namespace Qt::Literals::StringLiterals;

template<class... Kinds>
bool isOneOf(const QObject *object)
{
    return (qobject_cast<const Kinds *>(object) || ...);
}

/// False for the parts of a control, such as the clear button of a line edit.
inline bool isControl(const QWidget &widget)
{
    for (const QWidget *above = widget.parentWidget(); above; above = above->parentWidget()) {
        if (isOneOf<QLineEdit, QComboBox, QAbstractSpinBox, QTabBar, QAbstractItemView, QMenuBar>(above))
            return false;
    }
    return isOneOf<QTabBar>(&widget) ||
           (!widget.objectName().startsWith("qt_"_L1) &&
            isOneOf<QAbstractButton, QLineEdit, QComboBox, QAbstractSpinBox, QAbstractItemView, QTextEdit, QPlainTextEdit>(&widget));
}

inline QString namedInWindow(const QWidget &widget)
{
    QStringList kinds;
    for (const QWidget *each = &widget; each && kinds.size() < 3; each = each->parentWidget()) {
        if (const QString kind = QString::fromLatin1(each->metaObject()->className()); each == &widget || kind.contains("::"_L1))
            kinds.prepend(kind.section("::"_L1, -1));
    }
    return u"%1 \"%2%3%4\""_s.arg(kinds.join(u'/'), widget.accessibleName(), widget.property("text").toString(),
                                  widget.property("placeholderText").toString());
}

/// Lists controls without an accessible name, including hidden ones. A tab bar is named by its tabs.
inline QStringList namelessIn(const QWidget &window)
{
    QStringList faults;
    const QList<QLabel *> labels = window.findChildren<QLabel *>();
    for (const QWidget *each : window.findChildren<QWidget *>()) {
        const bool isButton = isOneOf<QAbstractButton>(each); // a hidden button may get its text when it is shown
        const bool isNamed = !each->accessibleName().isEmpty() || std::ranges::count(labels, each, &QLabel::buddy) > 0 ||
                             (isButton && (!each->isVisible() || !each->property("text").toString().isEmpty()));
        if (isControl(*each) && !isNamed && !isOneOf<QTabBar>(each))
            faults.append(namedInWindow(*each) + u" has no accessible name"_s);
    }
    return faults;
}

/// Presses Tab until the focus returns to @p first, and lists the controls that never got it. The window must be active.
inline QStringList unreachedFrom(QWidget &first)
{
    first.setFocus();
    QList<const QWidget *> reached;
    for (QWidget *at = &first; at && !reached.contains(at); at = QApplication::focusWidget()) {
        reached.append(at);
        QTest::keyClick(at, Qt::Key_Tab);
    }
    if (QApplication::focusWidget() != &first)
        return {namedInWindow(*reached.last()) + u" does not let Tab go on"_s};
    QStringList faults;
    for (const QWidget *each : first.window()->findChildren<QWidget *>()) {
        const bool isByArrows = each->property("autoExclusive").toBool() && !each->property("checked").toBool();
        if (isControl(*each) && each->isVisible() && each->isEnabled() && !isByArrows && !reached.contains(each))
            faults.append(namedInWindow(*each) + u" is not reached by Tab"_s);
    }
    return faults;
}

inline QStringList clashesAmong(const QStringList &captions)
{
    QHash<QKeySequence, QString> taken;
    QStringList faults;
    for (const QString &caption : captions) {
        const QKeySequence key = QKeySequence::mnemonic(caption);
        if (!key.isEmpty() && taken.contains(key))
            faults.append(u"\"%1\" and \"%2\" have one mnemonic"_s.arg(taken[key], caption));
        taken.insert(key, caption);
    }
    return faults;
}

inline QStringList captionsOf(const QWidget &menu)
{
    QStringList captions;
    for (const QAction *action : menu.actions())
        captions.append(action->text());
    return captions;
}

/// Lists duplicate mnemonics among the visible widgets and within each menu.
inline QStringList mnemonicClashesIn(const QWidget &window)
{
    QStringList seen, faults;
    for (const QWidget *each : window.findChildren<QWidget *>()) {
        if (isOneOf<QMenu>(each))
            faults += clashesAmong(captionsOf(*each));
        if (!each->isVisible())
            continue;
        const auto *label = qobject_cast<const QLabel *>(each);
        if (isOneOf<QAbstractButton>(each) || (label && label->buddy()))
            seen.append(each->property("text").toString());
        else if (isOneOf<QGroupBox>(each))
            seen.append(each->property("title").toString());
        else if (isOneOf<QMenuBar>(each))
            seen += captionsOf(*each);
        const auto *tabs = qobject_cast<const QTabBar *>(each);
        for (int tab = 0; tabs && tab < tabs->count(); ++tab)
            seen.append(tabs->tabText(tab));
    }
    return faults + clashesAmong(seen);
}

inline QStringList keyboardFaultsFrom(QWidget &first)
{
    return unreachedFrom(first) + mnemonicClashesIn(*first.window());
}

} // namespace mdash::console
