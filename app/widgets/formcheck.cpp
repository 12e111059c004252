#include "widgets/formcheck.h"

#include "base/duration.h"
#include "widgets/formlabels.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QDateTimeEdit>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

namespace mdash::console {

FormCheck::FormCheck(QPushButton &submit, std::function<QString()> problem)
    : QObject(&submit), m_submit(submit), m_problem(std::move(problem)), m_hint(problemLabel(submit.parentWidget()))
{
    m_hint->hide();
    submit.installEventFilter(this);
}

bool FormCheck::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Show && !event->spontaneous())
        m_hint->setForegroundRole(QPalette::PlaceholderText);
    return false;
}

void FormCheck::watch(const QWidget &form)
{
    const auto follow = [&]<class Field, class Signal>(Signal Field::*changed) {
        for (const Field *field : form.findChildren<Field *>())
            connect(field, changed, this, [this, field] {
                if (field->hasFocus())
                    m_hint->setForegroundRole(QPalette::WindowText);
                run();
            });
    };
    follow(&QLineEdit::textChanged);
    follow(&QPlainTextEdit::textChanged);
    follow(&QComboBox::currentIndexChanged);
    follow(&QDateTimeEdit::dateTimeChanged);
    follow(&QCheckBox::toggled);
}

bool FormCheck::run()
{
    const QString problem = m_problem();
    m_hint->setText(problem);
    m_hint->setVisible(!problem.isEmpty());
    m_submit.setAccessibleDescription(problem);
    m_submit.setEnabled(problem.isEmpty());
    return problem.isEmpty();
}

QString durationProblem(const QString &label, const QString &text)
{
    if (text.trimmed().isEmpty() || parseDuration(text.trimmed().toStdString()))
        return {};
    return QCoreApplication::translate("FormCheck", "%1 is “%2”, expected a duration such as 30s, 5m or 4h.").arg(label, text);
}

} // namespace mdash::console
