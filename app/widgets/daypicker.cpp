#include "widgets/daypicker.h"

#include "widgets/icons.h"

#include <QCalendarWidget>
#include <QLineEdit>
#include <QMenu>
#include <QWidgetAction>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DayPicker::DayPicker(QLineEdit *field) : QObject(field)
{
    field->setToolTip(tr("Pick a day, or type a day and time such as 2026-12-24 18:00."));
    field->setFixedWidth(field->fontMetrics().horizontalAdvance(u"2026-12-24 18"_s) + 64);
    const auto pick = [this, field] {
        auto *menu = new QMenu(field);
        auto *calendar = new QCalendarWidget(menu);
        auto *entry = new QWidgetAction(menu);
        calendar->setVerticalHeaderFormat(QCalendarWidget::NoVerticalHeader);
        calendar->setSelectedDate(QDate::fromString(field->text().left(10), Qt::ISODate));
        entry->setDefaultWidget(calendar);
        menu->addAction(entry);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        for (const auto chosen : {&QCalendarWidget::clicked, &QCalendarWidget::activated}) {
            connect(calendar, chosen, this, [this, field, menu](QDate day) {
                field->setText(day.toString(Qt::ISODate));
                menu->close();
                Q_EMIT picked();
            });
        }
        menu->popup(field->mapToGlobal(field->rect().bottomLeft()));
        calendar->setFocus();
    };
    QAction *open = field->addAction(icon(u"calendar"_s), QLineEdit::LeadingPosition);
    open->setText(tr("Pick a day"));
    open->setShortcut(Qt::ALT | Qt::Key_Down);
    open->setShortcutContext(Qt::WidgetShortcut);
    connect(open, &QAction::triggered, this, pick);
}

} // namespace mdash::console

#include "moc_daypicker.cpp"
